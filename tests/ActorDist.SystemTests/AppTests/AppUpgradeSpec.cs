using CliWrap;
using Xunit;

namespace ActorDist.SystemTests.AppTests;

/// <summary><c>lab test --upgrade-from</c>, between the carts of a git revision or a folder and an edited version.</summary>
[FullTier]
public sealed class AppUpgradeSpec : IDisposable
{
    private const string Lookup = "each.Name == manifest";

    private readonly ExampleCopy _carts = new("carts");

    public void Dispose() => _carts.Dispose();

    [Fact]
    public async Task A_harmless_change_holds_through_an_upgrade_from_a_folder_and_back()
    {
        using var old = new ExampleCopy("carts");
        _carts.Edit("Cart.cs", "SnapshotInterval = 5", "SnapshotInterval = 4");

        var run = await _carts.TestAsync(".", "--nodes", "2", "--upgrade-from", old.Root);

        run.AssertHeld();
        Assert.Equal(4, run.Result["faults"]!.AsArray().Count);
    }

    [Fact]
    public async Task A_message_that_the_other_build_cannot_read_is_violated()
    {
        await CommitAsync();
        _carts.Edit("CartSerializer.cs", "=> o.GetType().Name;", "=> o is AddItem ? \"AddItem.v2\" : o.GetType().Name;");
        _carts.Edit("CartSerializer.cs", Lookup, "each.Name == manifest.Split('.')[0]");

        var run = await _carts.TestAsync(".", "--nodes", "2", "--upgrade-from", "HEAD");

        run.AssertViolated("with the new build on n1");
        Assert.Contains("AddItem.v2", run.Details, StringComparison.Ordinal);
    }

    /// <summary>The new event never travels between nodes, so only a cart that moves to the old build shows the fault.</summary>
    [Fact]
    public async Task An_event_that_the_old_build_cannot_read_is_violated()
    {
        await CommitAsync();
        _carts.Edit("Cart.cs", "record ItemAdded", "record Marked : ICartMessage;\npublic sealed record ItemAdded");
        _carts.Edit("Cart.cs", "switch (_mistake)", "Persist(new Marked(), _ => { }); switch (_mistake)");
        _carts.Edit("Cart.cs", "Command<AddItem>(Add);", "Command<AddItem>(Add); Recover<Marked>(_ => { });");
        _carts.Edit("CartSerializer.cs", "[typeof(AddItem),", "[typeof(Marked), typeof(AddItem),");

        var run = await _carts.TestAsync(".", "--nodes", "2", "--upgrade-from", "HEAD");

        run.AssertViolated("");
        Assert.Contains("Marked", run.Details, StringComparison.Ordinal);
    }

    private async Task CommitAsync()
    {
        string[] commit = ["-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-qm", "old"];
        var git = Cli.Wrap("git").WithWorkingDirectory(_carts.Root);
        foreach (var arguments in (string[][])[["init", "-q"], ["add", "."], commit])
            await git.WithArguments(arguments).ExecuteAsync(TestContext.Current.CancellationToken);
    }
}
