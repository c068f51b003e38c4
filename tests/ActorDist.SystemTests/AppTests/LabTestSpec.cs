using Xunit;

namespace ActorDist.SystemTests.AppTests;

/// <summary>One short case of <c>lab test</c> in each world. <see cref="CartMistakesSpec"/> runs the default faults.</summary>
[FullTier]
public sealed class LabTestSpec : IDisposable
{
    private readonly ExampleCopy _carts = new("carts");

    public void Dispose() => _carts.Dispose();

    [Fact]
    public async Task A_simulated_loss_is_a_story_that_replays_and_its_report_has_no_secret()
    {
        string[] options =
        [
            "--env", "Mistake=ReplyBeforePersist", "--env", "Password=in-variable", "--header", "Authorization: in-header",
            "--write", "POST /carts/{key}/items/{value}?token=in-query in-body", "--read", "GET /carts/{key}", "--faults", "kill",
        ];

        var run = await _carts.SimulateAsync(".", options);

        run.AssertViolated(@"An acknowledged write is lost: GET /carts/\d+ lacks \d+");
        Assert.Matches(@"n\d acknowledged the write of (\d+)(?s:.*)n\d answered GET /carts/\d+ without \1", run.Story);
        Assert.Contains("was killed", run.Story, StringComparison.Ordinal);
        Assert.Matches("(?s)ItemAdded: Cart.*WriteMessages: Cart.*was killed", $"{run.Result["messages"]}");
        Assert.Equal($"{run.Result["story"]}", $"{(await _carts.SimulateAsync(".", options)).Result["story"]}");

        var report = $"{run.Result["report"]}";
        Assert.Contains("was killed", await File.ReadAllTextAsync(report, TestContext.Current.CancellationToken), StringComparison.Ordinal);
        Assert.All(
            Directory.GetFiles(Path.GetDirectoryName(report)!, "*", SearchOption.AllDirectories),
            file => Assert.DoesNotMatch("in-(variable|header|query|body)", File.ReadAllText(file)));
    }

    [Fact]
    public async Task Processes_that_keep_their_carts_in_memory_lose_them_at_a_stop()
    {
        var run = await _carts.TestAsync(".", "--nodes", "2", "--env", "Mistake=MemoryOnly", "--faults", "stop");

        run.AssertViolated("is lost");
        Assert.Contains("was told to stop", run.Story, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_route_that_does_not_exist_is_unknown_and_bad_options_are_no_violation()
    {
        var run = await _carts.SimulateAsync(".", "--write", "PUT /carts/{key}/items/{value}");

        Assert.Equal("unknown: The write fails on a healthy cluster.", run.Verdict);
        Assert.Contains("on n1: 405", run.Details, StringComparison.Ordinal);
        Assert.Equal(3, run.ExitCode);
        Assert.Equal(2, (await _carts.SimulateAsync(".", "--faults", "crash")).ExitCode);
    }
}
