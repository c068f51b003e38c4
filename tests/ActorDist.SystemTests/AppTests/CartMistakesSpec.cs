using Xunit;

namespace ActorDist.SystemTests.AppTests;

/// <summary><c>lab test</c> finds each mistake of <c>examples/carts</c> by default, and passes the correct version.</summary>
[FullTier]
public sealed class CartMistakesSpec : IDisposable
{
    private readonly ExampleCopy _carts = new("carts");

    /// <summary>Read from the source, so that a new mistake is tested too.</summary>
    public static TheoryData<string> Mistakes =>
    [
        .. File.ReadLines(Path.Combine(Script.Root, "examples/carts/Mistake.cs"))
            .Where(line => line.EndsWith(',') && !line.Contains("///", StringComparison.Ordinal))
            .Select(line => line.Trim(' ', ','))
            .Where(name => name is not "None"),
    ];

    public void Dispose() => _carts.Dispose();

    [Theory]
    [MemberData(nameof(Mistakes))]
    public async Task A_mistake_is_violated(string mistake) => (await _carts.SimulateAsync(".", "--env", $"Mistake={mistake}"))
        .AssertViolated("(is lost|more than once|was stale|split brain|cannot be reached)");

    [Fact]
    public async Task The_simulated_database_does_not_repair_a_journal_that_each_node_has_for_itself() =>
        (await _carts.SimulateAsync(".", "--env", "ConnectionStrings__Journal=Data Source=journal.db")).AssertViolated("is lost");

    [Fact]
    public async Task Nor_does_it_repair_snapshots_that_stay_on_their_node()
    {
        _carts.Edit("CartHosting.cs", "snapshot-store.plugin = akka.persistence.snapshot-store.sql", "");
        _carts.Edit("Cart.cs", "SnapshotSuccess>(_ => { });", "SnapshotSuccess>(saved => DeleteMessages(saved.Metadata.SequenceNr));");

        (await _carts.SimulateAsync(".")).AssertViolated("is lost");
    }

    [Fact]
    public async Task A_wrong_snapshot_is_found_even_if_it_comes_only_every_hundred_events()
    {
        _carts.Edit("Cart.cs", "SnapshotInterval = 5", "SnapshotInterval = 100");

        (await _carts.SimulateAsync(".", "--env", "Mistake=EarlySnapshot")).AssertViolated("is lost");
    }

    [Fact]
    public async Task A_wrong_snapshot_of_a_register_is_found_although_each_later_write_would_hide_it()
    {
        _carts.Edit("Cart.cs", "Tell(new CartContents([.. _items]))", "Tell(new CartContents([.. _items.TakeLast(1)]))");
        _carts.Edit("actordist.json", "\"retry\": true", "\"model\": \"register\"");

        (await _carts.SimulateAsync(".", "--env", "Mistake=EarlySnapshot")).AssertViolated("does not have the latest write");
    }

    [Fact]
    public async Task The_hash_code_of_a_record_with_a_string_differs_between_nodes_too()
    {
        _carts.Edit("CartHosting.cs", "entityId.GetHashCode()", "new GetCart(entityId).GetHashCode()");

        (await _carts.SimulateAsync(".", "--env", "Mistake=UnstableShardId")).AssertViolated("(is lost|was stale|cannot be reached)");
    }

    [Fact]
    public async Task The_hash_code_of_a_number_is_the_same_on_all_nodes_and_hash_tables_still_work()
    {
        _carts.Edit("CartHosting.cs", "entityId.GetHashCode()", "((object)long.Parse(entityId)).GetHashCode()");
        _carts.Edit("Cart.cs", "_items.Contains(add.Item)", "_items.Select(item => add with { Item = item }).ToHashSet().Contains(add)");

        (await _carts.SimulateAsync(".", "--env", "Mistake=UnstableShardId", "--faults", "stop")).AssertHeld();
    }

    [Fact]
    public async Task A_write_that_times_out_for_every_key_is_unknown()
    {
        _carts.Edit("Routes.cs", "await AskAsync(carts, new AddItem(cart, item));", "(object?)null; await Task.Delay(Timeout);");

        Assert.Equal("unknown: The write fails on a healthy cluster.", (await _carts.SimulateAsync(".")).Verdict);
    }

    [Fact]
    public async Task The_correct_version_holds_in_the_simulator() => (await _carts.SimulateAsync(".", "--seeds", "4")).AssertHeld();

    [Fact]
    public async Task The_correct_version_holds_on_processes() => (await _carts.TestAsync(".")).AssertHeld();

    [Fact]
    public async Task A_violation_is_minimized_to_the_fault_that_it_needs()
    {
        var run = await _carts.TestAsync(".", "--simulate", "--env", "Mistake=MemoryOnly", "--minimize-seconds", "600");

        run.AssertViolated("is lost");
        Assert.Matches(@"--seed 1 --only \d+$", $"{run.Result["repeat"]}");
    }

    [Fact]
    public async Task A_call_that_leaves_the_simulator_is_unknown_and_offers_processes()
    {
        _carts.Edit("Program.cs", "app.Run();", "System.Diagnostics.Process.Start(\"true\"); app.Run();");

        var run = await _carts.SimulateAsync(".");

        Assert.Matches("^unknown: .*leave out --simulate", run.Verdict);
        Assert.Contains("Process.Start(true)", run.Details, StringComparison.Ordinal);
    }
}
