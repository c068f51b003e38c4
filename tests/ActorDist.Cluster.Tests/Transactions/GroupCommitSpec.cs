using System.Globalization;
using System.Text;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

/// <summary>Concurrent transactions on the same registers, on nodes in this process.</summary>
public sealed class GroupCommitSpec(TransactSpec.Nodes nodes) : IClassFixture<TransactSpec.Nodes>
{
    private readonly string _name = $"g{Guid.NewGuid():N}";

    private string A => $"{_name}-a";

    private string B => $"{_name}-b";

    [Fact]
    public async Task Each_concurrent_transaction_sees_the_result_of_the_previous_one()
    {
        const int Count = 90;
        var answers = await Task.WhenAll(Enumerable.Range(0, Count).Select(i => On(i).ExecuteAsync(new TransactionRequest([], [Add(A), Add(B)], []))));
        Assert.All(answers, answer => Assert.Equal(OutcomeKind.Done, answer.Outcome));

        // Each transaction gets its own value and version, the same in both registers. A later version has a greater value.
        var seen = answers.Select(answer => answer.Responses).OrderBy(responses => responses[0].Version).ToArray();
        Assert.Equal(Enumerable.Range(1, Count), seen.Select(responses => Number(responses[0])));
        Assert.All(seen, responses => Assert.Equal((Number(responses[0]), responses[0].Version), (Number(responses[1]), responses[1].Version)));
        Assert.Equal(Count, seen.Select(responses => responses[0].Version).Distinct().Count());

        // The register ends with the value and version of the last transaction, although they were committed in groups.
        var register = await nodes.All["n1"].Registers.GetAsync(A);
        Assert.Equal((Count.ToString(CultureInfo.InvariantCulture), (long?)seen[^1][0].Version), (Encoding.UTF8.GetString(register.Value.Span), register.Version));
    }

    [Fact]
    public async Task Keyed_transactions_apply_once_although_their_retries_run_beside_them()
    {
        const int Count = 40;
        var requests = Enumerable.Range(0, Count).Select(Keyed).ToArray();

        // Two copies go to the same node, where they can meet in one group, and the third goes to another.
        var copies = await Task.WhenAll(requests.Select(request =>
            Task.WhenAll(On(0).ExecuteAsync(request), On(0).ExecuteAsync(request), On(1).ExecuteAsync(request))));
        var retries = await Task.WhenAll(requests.Select(request => One.ExecuteAsync(request)));

        Assert.All(retries, answer => Assert.Equal(OutcomeKind.Done, answer.Outcome));
        Assert.Equal(Enumerable.Range(1, Count), retries.Select(answer => Number(answer.Responses[0])).Order());
        foreach (var (earlier, retry) in copies.Zip(retries))
        {
            var done = earlier.Where(answer => answer.Outcome == OutcomeKind.Done);
            Assert.All(done, answer => Assert.Equal(retry.Responses[0].Version, answer.Responses[0].Version));
        }

        Assert.Equal($"{Count}", Encoding.UTF8.GetString((await nodes.All["n2"].Registers.GetAsync(B)).Value.Span));
    }

    [Fact]
    public void A_group_records_each_new_key_and_leaves_out_retries()
    {
        var absent = new RegisterState(0, 0, false, default, []);
        TransactionRequest[] requests = [Keyed(1), Keyed(1), Keyed(2), Keyed(3)];
        var members = Array.ConvertAll(requests, request => new GroupMember(request, new IdempotentTransaction(request, request.Name!)));
        string[] shared = [$"register/{A}", $"register/{B}"];
        string[] newKeys = [$"transaction/{_name}-1", $"transaction/{_name}-3"];

        var plan = GroupPlan.Of(members, Absent(shared), Absent(newKeys), period: 0);

        Assert.Equal([1, null, null, 2], plan.Answers.Select(answer => answer?.Responses[0].Version));
        Assert.Equal([.. shared, .. newKeys], plan.Draft.Participants.Select(participant => participant.Key), StringComparer.Ordinal);
        Assert.All(plan.Draft.Participants, participant => Assert.True(participant.IsWritten));

        Dictionary<string, RegisterState> Absent(string[] keys) => keys.ToDictionary(key => key, _ => absent, StringComparer.Ordinal);
    }

    [Fact]
    public void A_timeout_is_reported_as_unknown_once_a_duplicate_of_the_transaction_has_committed()
    {
        var request = Keyed(1);
        var named = new IdempotentTransaction(request, request.Name!);
        named.NoteLookedUp();
        Assert.Equal(OutcomeKind.Failed, named.Conclude(TransactionClient.TimedOut).Outcome);

        named.NoteRecordFound();

        Assert.Equal(OutcomeKind.Unknown, named.Conclude(TransactionClient.TimedOut).Outcome);
    }

    [Fact]
    public async Task Conditions_see_the_writes_of_earlier_transactions_in_the_group()
    {
        await One.ExecuteAsync(new TransactionRequest([], [Put(A, "free"), Put(B, "free")], []));
        var taken = await Task.WhenAll(Enumerable.Range(0, 40).Select(i => On(i).ExecuteAsync(new TransactionRequest(
            [new TransactionCondition(A, Value: "free"u8.ToArray())], [Put(A, $"{i}"), Put(B, $"{i}")], [new TransactionOperation(TransactionOperationKind.Get, A)]))));
        Assert.All(taken, answer => Assert.Equal(OutcomeKind.Done, answer.Outcome));
        var winner = Assert.Single(taken.Index(), one => one.Item.Succeeded).Index;
        Assert.All(taken.Where(answer => !answer.Succeeded), answer => Assert.Equal($"{winner}", Encoding.UTF8.GetString(answer.Responses[0].Value.Span)));
    }

    [Fact]
    public async Task A_rejected_or_partly_writing_transaction_does_not_affect_the_others_in_its_group()
    {
        await One.ExecuteAsync(new TransactionRequest([], [Put(A, "0"), Put(B, "no number")], []));
        var answers = await Task.WhenAll(Enumerable.Range(0, 30).Select(i => One.ExecuteAsync((i % 3) switch
        {
            0 => new TransactionRequest([], [Add(A), Put(B, "no number")], []),
            1 => new TransactionRequest([], [Add(A), Add(B)], []),
            _ => new TransactionRequest([new TransactionCondition(A, Exists: true)], [Add(A)], [Put(A, "lost"), Put(B, "lost")]),
        })));
        Assert.Equal((10, 20), (answers.Count(answer => answer.Refusal == TransactionRefusal.Step), answers.Count(answer => answer.Outcome == OutcomeKind.Done)));
        Assert.Equal("20", Encoding.UTF8.GetString((await nodes.All["n2"].Registers.GetAsync(A)).Value.Span));
    }

    [Fact]
    public async Task A_transaction_with_an_oversized_response_is_rejected()
    {
        await One.ExecuteAsync(new TransactionRequest([], [Put(A, new string('x', 60_000))], []));
        var request = new TransactionRequest([], [.. Enumerable.Repeat(new TransactionOperation(TransactionOperationKind.Get, A), 100), Put(B, "done")], []);
        Assert.Equal(TransactionRefusal.TooLarge, (await One.ExecuteAsync(request)).Refusal);
        Assert.Contains("the limit", (await One.ExecuteAsync(request with { Isolation = Isolation.None })).Error, StringComparison.Ordinal);
        Assert.True((await nodes.All["n1"].Registers.GetAsync(B)).Value.IsEmpty);
    }

    private ITransactions One => nodes.All["n1"].Transactions;

    private TransactionRequest Keyed(int number) => new([], [Add(A), Add(B)], []) { Name = $"{_name}-{number}" };

    private ITransactions On(int i) => nodes.All[i % 2 == 0 ? "n1" : "n2"].Transactions;

    private static TransactionOperation Add(string key) => new(TransactionOperationKind.Increment, key, Delta: 1);

    private static TransactionOperation Put(string key, string value) => new(TransactionOperationKind.Put, key, Encoding.UTF8.GetBytes(value));

    private static int Number(TransactionResponse response) => int.Parse(response.Value.Span, NumberStyles.None, CultureInfo.InvariantCulture);
}
