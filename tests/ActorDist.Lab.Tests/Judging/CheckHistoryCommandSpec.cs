using ActorDist.Corpora;
using ActorDist.Lab.Checking;
using Xunit;

namespace ActorDist.Lab.Tests.Judging;

public sealed class CheckHistoryCommandSpec
{
    private const string Fresh = """
        {"process":0,"type":"invoke","f":"write","value":1}
        {"process":0,"type":"ok","f":"write","value":1}
        {"process":1,"type":"invoke","f":"read","value":null}
        {"process":1,"type":"ok","f":"read","value":1}
        """;

    /// <summary>
    /// Histories of independent keys, which a single-object checker would mix up and a multi-register checker could not parse.
    /// </summary>
    [Theory]
    [InlineData("cas-register", "write 3 1 | read 4 null", 0)]
    [InlineData("cas-register", "write 3 1 | read 3 null", 1)]
    [InlineData("sequential", "write 3 1 | read 4 null", 0)]
    [InlineData("set-full", "add 3 1 | read 3 [1] | read 4 []", 0)]
    [InlineData("set-full", "add 3 1 | add 4 1 | read 3 [1] | read 4 []", 1)]
    [InlineData("set-full", "add 3 1 | add 4 1 | read 3 [1]", 3)]
    [InlineData("counter-bounds", "add 3 1 | add 4 1 | read 3 2", 1)]
    [InlineData("list-append", """txn 3 [["append","x",1]] | txn 4 [["append","x",1]] | txn 3 [["r","x",[1]]]""", 0)]
    [InlineData("strict-serializable", """txn 3 [["append","x",1]] | txn 4 [["append","x",2]] | txn 3 [["r","x",[]]]""", 1)]
    [InlineData("rw-register", """txn 3 [["w","x",1,1]] | txn 3 [["w","x",2,2]] | txn 3 [["r","x",1,1]]""", 1)]
    [InlineData("serializable", """txn 3 [["w","x",1,1]] | txn 3 [["w","x",2,2]] | txn 3 [["r","x",1,1]]""", 0)]
    [InlineData("rw-register", """txn 3 [["w","x",1]] | txn 3 [["w","x",2]] | txn 3 [["r","x",1]]""", 1)]
    [InlineData("strict-serializable", """txn 3 [["w","x",1]] | txn 3 [["w","x",2]] | txn 3 [["r","x",1]]""", 1)]
    [InlineData("strict-serializable", """txn 3 [["write","x","a"]] | txn 3 [["read","x","a"]]""", 0)]
    [InlineData("multi-register", """txn 3 [["read","x",0]]""", 1)]
    [InlineData("multi-register --initial 0", """txn 3 [["read","x",0]]""", 0)]
    [InlineData("cas-register --initial a", """cas 3 ["a","b"] | read 3 "b" | write 3 1""", 0)]
    [InlineData("cas-register --initial a", """cas 3 ["a","b"] | read 3 "a" | write 3 1""", 1)]
    [InlineData("cas-register", "write 3 1 | write 3 2", 3)]
    [InlineData("counter", "add 3 1 | add 3 2", 3)]
    [InlineData("fifo-queue", "enqueue 3 1", 3)]
    [InlineData("long-fork", """txn 3 [["r",0,1],["r",1,null]] | txn 3 [["r",1,1],["r",0,1]]""", 0)]
    [InlineData("long-fork", """txn 3 [["r",0,1],["r",1,null]] | txn 3 [["r",1,1],["r",0,null]]""", 1)]
    [InlineData("bank", """read 3 {"0":2,"1":0} | transfer 3 {"from":0,"to":1,"amount":1} | read 3 {"0":1,"1":0}""", 1)]
    [InlineData("bank", """transfer 3 {"from":0,"to":1,"amount":1} | read 3 {}""", 3)]
    public async Task Should_check_independent_histories_key_by_key(string model, string operations, int expected)
    {
        foreach (var isIndependent in new[] { true, false })
        {
            var lines = operations.Split(" | ").SelectMany(each =>
            {
                var (function, key, value) = each.Split(' ') is [var f, var k, var v] ? (f, k, v) : throw new ArgumentException(each, nameof(operations));
                var asked = function is "read" ? "null" : value;
                return new[] { ("invoke", asked), ("ok", value) }.Select(end => isIndependent
                    ? $$"""{"process":0,"type":"{{end.Item1}}","f":"{{function}}","value":[{{key}},{{end.Item2}}]}"""
                    : $$"""{"process":0,"type":"{{end.Item1}}","f":"{{function}}","key":"{{key}}","value":{{end.Item2}}}""");
            });
            var file = Path.GetTempFileName();
            try
            {
                await File.WriteAllLinesAsync(file, lines, TestContext.Current.CancellationToken);
                Assert.Equal(expected, await CheckHistoryCommand.Create().Parse([file, "--model", .. model.Split(' ')])
                    .InvokeAsync(cancellationToken: TestContext.Current.CancellationToken));
            }
            finally
            {
                File.Delete(file);
            }
        }
    }

    [Theory]
    [InlineData("cas-register", "1", 0)]
    [InlineData("cas-register", "7", 1)]
    [InlineData("monotonic-reads", "1", 3)]
    [InlineData("cas-register", "\"damaged\"", 2)]
    [InlineData("mutex", "1", 2)]
    public async Task The_exit_code_reports_the_verdict(string model, string seen, int expected)
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(
                file, Fresh.Replace("\"value\":1}", $"\"value\":{seen}}}", StringComparison.Ordinal).Replace(
                    $"\"write\",\"value\":{seen}", "\"write\",\"value\":1", StringComparison.Ordinal),
                TestContext.Current.CancellationToken);
            var exit = await CheckHistoryCommand.Create().Parse([file, "--model", model, "--json"])
                .InvokeAsync(cancellationToken: TestContext.Current.CancellationToken);
            Assert.Equal(expected, exit);
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Theory]
    [InlineData("bank.edn", "bank", 0)]
    [InlineData("bank.edn", "bank --total 99", 1)]
    [InlineData("bank-neg.edn", "bank", 0)]
    [InlineData("bank-negative-balances.json", "bank", 1)]
    [InlineData("bank-negative-balances.json", "bank --allow-negative-balances", 0)]
    [InlineData("list-append-gh-30.edn", "serializable", 1)]
    [InlineData("paper-example.edn", "list-append", 1)]
    [InlineData("long-fork.edn", "long-fork", 1)]
    public async Task Should_agree_with_elle_cli(string file, string model, int expected) =>
        Assert.Equal(expected, await RunAsync(Path.Combine(CorpusFolder.Find("elle-cli"), file), model));

    [Theory]
    [InlineData("--max-memory-mib 1", 3)]
    [InlineData("--max-memory-mib 100", 1)]
    [InlineData("--max-million-steps 1", 3)]
    [InlineData("--max-million-steps 100", 1)]
    public async Task Should_decide_once_the_budget_is_raised(string budget, int expected)
    {
        using var folder = new TemporaryDirectory();
        var file = Path.Combine(folder.Path, "history.txt");
        await File.WriteAllLinesAsync(file, [.. Writes("invoke"), .. Writes("ok"), "0 :invoke :read nil", "0 :ok :read 99"], TestContext.Current.CancellationToken);
        Assert.Equal(expected, await RunAsync(file, $"cas-register {budget}"));

        static IEnumerable<string> Writes(string type) => Enumerable.Range(0, 15).Select(process => $"{process} :{type} :write {process % 14}");
    }

    [Fact]
    public async Task Should_report_progress()
    {
        var line = "";
        await using var progress = new CheckProgress(text => Volatile.Write(ref line, text), TimeSpan.FromMilliseconds(5));
        progress.BeginCheck(10);
        progress.Advance(3);
        progress.Advance(4);
        await Eventually.HoldsAsync(() => Volatile.Read(ref line).EndsWith("checked 7 of 10 operations", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("/no/such/history.edn")]
    [InlineData("/dev/null")]
    public async Task Should_refuse_a_history_that_is_not_there(string path) => Assert.Equal(
        2,
        await CheckHistoryCommand.Create().Parse([path, "--model", "set"])
            .InvokeAsync(cancellationToken: TestContext.Current.CancellationToken));

    private static Task<int> RunAsync(string file, string modelAndOptions) => CheckHistoryCommand.Create()
        .Parse([file, "--model", .. modelAndOptions.Split(' ')]).InvokeAsync(cancellationToken: TestContext.Current.CancellationToken);
}
