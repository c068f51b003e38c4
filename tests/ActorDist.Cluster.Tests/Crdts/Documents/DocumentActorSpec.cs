using System.Security.Cryptography;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Documents;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Crdts.Documents;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts.Documents;

/// <summary>Documents over Akka.DistributedData on three nodes of this process.</summary>
public sealed class DocumentActorSpec(CrdtNodes nodes) : IClassFixture<CrdtNodes>
{
    /// <summary>A placeholder for a lone surrogate, which cannot appear in a test's display name.</summary>
    private const string Lone = "half";

    private static int Documents;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_session_receives_an_edit_with_its_author()
    {
        var name = New();
        using var ada = await OpenAsync("n1", name, "ada");
        using var beside = await OpenAsync("n1", name, "beside");
        using var bob = await OpenAsync("n2", name, "bob");
        await ada.TextBecomesAsync("");

        Assert.Equal(DocumentOutcomeKind.Accepted, (await ada.EditAsync(0, 0, "hello")).Kind);
        await ada.TextBecomesAsync("hello");
        await beside.TextBecomesAsync("hello");
        await bob.TextBecomesAsync("hello");
        Assert.Equal("ada", Assert.Single(ada.Changes).Session);
        Assert.Equal("ada", Assert.Single(beside.Changes).Session);
        Assert.Null(Assert.Single(bob.Changes).Session);
        Assert.Equal(["n1"], bob.Changes[0].By);

        Assert.Equal(DocumentOutcomeKind.Accepted, (await bob.EditAsync(0, 1, "J")).Kind);
        await ada.TextBecomesAsync("Jello");
        Assert.Equal(["n2"], ada.Changes[^1].By);
        Assert.Equal("Jello", (await nodes["n1"].GetAsync(await nodes["n1"].FindAsync(name, "text", Cancel), CrdtLevel.Local, Cancel)).Value!.GetValue<string>());
    }

    [Fact]
    public async Task An_edit_at_majority_is_on_another_node_when_it_is_accepted()
    {
        var text = new CrdtName(CrdtTypes.Named("text"), New());
        using var ada = await OpenAsync("n1", text.Name, "ada");
        await ada.TextBecomesAsync("");
        await nodes["n1"].CreateAsync(text, CrdtLevel.All, Cancel);
        ada.Level = CrdtLevel.Majority;

        Assert.Equal(DocumentOutcomeKind.Accepted, (await ada.EditAsync(0, 0, "hello")).Kind);

        var copies = await Task.WhenAll(((string[])["n2", "n3"]).Select(node => nodes[node].GetAsync(text, CrdtLevel.Local, Cancel)));
        Assert.Contains(copies, copy => $"{copy.Value}" is "hello");
    }

    [Fact]
    [FullTier]
    public async Task An_edit_at_majority_fails_without_one_and_changes_nothing()
    {
        using var ada = await OpenAsync("n1", New(), "ada");
        await ada.TextBecomesAsync("");
        ada.Level = CrdtLevel.Majority;
        nodes.ReplicatorOf("n2").Suspend();
        nodes.ReplicatorOf("n3").Suspend();
        var edit = ada.EditAsync(0, 0, "lost");
        await Task.WhenAny(edit);
        nodes.ReplicatorOf("n2").Resume();
        nodes.ReplicatorOf("n3").Resume();

        var outcome = await edit;
        Assert.Equal(DocumentOutcomeKind.Failed, outcome.Kind);
        Assert.Contains("w=local", outcome.Error, StringComparison.Ordinal);
        Assert.Equal(DocumentOutcomeKind.Accepted, (await ada.EditAsync(0, 0, "kept")).Kind);
        await ada.TextBecomesAsync("kept");
    }

    [Fact]
    public async Task An_insertion_with_an_id_applies_once_on_any_node()
    {
        var name = New();
        using var ada = await OpenAsync("n1", name, "ada");
        using var bob = await OpenAsync("n2", name, "bob");
        await ada.TextBecomesAsync("");
        await bob.TextBecomesAsync("");

        await ada.InsertAsync(ada.FirstId, "x");
        await bob.TextBecomesAsync("x");
        foreach (var sender in (OpenDocument[])[bob, ada])
            Assert.Equal(DocumentOutcomeKind.Accepted, (await sender.InsertAsync(ada.FirstId, "x")).Kind);
        Assert.Equal(["n1"], Assert.Single(bob.Changes).By);
        await bob.InsertAsync(bob.FirstId, "x");
        await ada.TextBecomesAsync("xx");
    }

    [Fact]
    public async Task A_resend_with_other_text_is_a_conflict_and_an_empty_one_changes_nothing()
    {
        using var ada = await OpenAsync("n1", New(), "ada");
        await ada.TextBecomesAsync("");
        await ada.InsertAsync(ada.FirstId, "ab");
        await ada.TextBecomesAsync("ab");

        foreach (var other in (string[])["abc", "ax"])
        {
            var refused = await Assert.ThrowsAsync<CrdtRefusedException>(() => ada.InsertAsync(ada.FirstId, other));
            Assert.Equal(CrdtRefusal.Conflict, refused.Reason);
        }

        var confirmed = await ada.InsertAsync(ada.FirstId with { Counter = 3 }, "");
        Assert.Equal((DocumentOutcomeKind.Accepted, ada.Revision), (confirmed.Kind, confirmed.Revision));
    }

    [Fact]
    public async Task Only_one_of_many_concurrent_edits_of_the_same_revision_is_accepted()
    {
        var name = New();
        using var ada = await OpenAsync("n1", name, "ada");
        await ada.TextBecomesAsync("");
        var outcomes = await Task.WhenAll(Enumerable.Range(0, 20).Select(i => ada.EditAsync(0, 0, $"{i}")));
        Assert.Single(outcomes, outcome => outcome.Kind == DocumentOutcomeKind.Accepted);
        Assert.Equal(19, outcomes.Count(outcome => outcome.Kind == DocumentOutcomeKind.Stale));
        Assert.All(outcomes, outcome => Assert.Equal(1, outcome.Revision.Number));
    }

    [Fact]
    public async Task Every_edit_of_a_burst_beyond_the_queue_limit_gets_an_answer()
    {
        using var ada = await OpenAsync("n1", New(), "ada");
        await ada.TextBecomesAsync("");

        // One edit waits for the replicator, 64 are queued and 35 rejected.
        nodes.ReplicatorOf("n1").Suspend();
        var edits = Enumerable.Range(0, 100).Select(_ => ada.EditAsync(0, 0, "a")).ToList();
        await Task.WhenAny(edits[^1]);
        nodes.ReplicatorOf("n1").Resume();
        await Task.WhenAny(Task.WhenAll(edits));

        Assert.Equal(35, edits.Count(edit => edit.IsFaulted));
        Assert.All(edits.Where(edit => edit.IsFaulted), edit => Assert.Contains("64 queued edits", edit.Exception!.Message, StringComparison.Ordinal));
        Assert.Single(await Task.WhenAll(edits.Where(edit => !edit.IsFaulted)), outcome => outcome.Kind == DocumentOutcomeKind.Accepted);
        await ada.TextBecomesAsync("a");
        Assert.Equal(DocumentOutcomeKind.Accepted, (await ada.EditAsync(0, 0, "b")).Kind);
    }

    [Theory]
    [FullTier]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_edit_that_times_out_and_is_resent_is_applied_once_with_its_author(bool isDiskSlow)
    {
        using var ada = await OpenAsync("n1", New(), "ada");
        await ada.TextBecomesAsync("");
        var replicator = nodes.ReplicatorOf("n1");
        var stalled = isDiskSlow
            ? Descendants(replicator).Single(actor => actor.Path.Name is "durableStore")
            : replicator;

        stalled.Suspend();
        var timedOut = ada.EditAsync(0, 0, "a");
        await Task.WhenAny(timedOut);
        stalled.Resume();
        var resent = await ada.EditAsync(0, 0, "a");

        await ada.TextBecomesAsync("a");
        Assert.Equal("ada", Assert.Single(ada.Changes).Session);
        Assert.Equal(DocumentOutcomeKind.Unknown, (await timedOut).Kind);
        Assert.Equal(isDiskSlow ? DocumentOutcomeKind.Stale : DocumentOutcomeKind.Accepted, resent.Kind);

        static IEnumerable<IInternalActorRef> Descendants(IInternalActorRef actor) =>
            ((ActorRefWithCell)actor).Children.Cast<IInternalActorRef>().SelectMany(child => Descendants(child).Append(child));
    }

    [Fact]
    public async Task Should_refuse_an_edit_of_a_text_that_has_changed_at_the_replicator()
    {
        var name = New();
        using var ada = await OpenAsync("n1", name, "ada");
        await ada.TextBecomesAsync("");
        // This update goes directly to the replicator, which notifies the document a little later.
        await nodes["n1"].ChangeAsync(new CrdtName(CrdtTypes.Named("text"), name), new CrdtChange("edit") { Insert = "command" }, CrdtLevel.Local, Cancel);
        var outcome = await ada.EditAsync(0, 0, "page");
        Assert.Equal(DocumentOutcomeKind.Stale, outcome.Kind);
        await ada.TextBecomesAsync("command");
        Assert.Equal(outcome.Revision, ada.Revision);
        Assert.Null(ada.Changes[0].Session);
        Assert.Equal(DocumentOutcomeKind.Accepted, (await ada.EditAsync(7, 0, " page")).Kind);
        await ada.TextBecomesAsync("command page");
    }

    [Theory]
    [InlineData(4, 0, "x", CrdtRefusal.Malformed, "not within the text")]
    [InlineData(-1, 0, "x", CrdtRefusal.Malformed, "not within the text")]
    [InlineData(0, 4, "", CrdtRefusal.Malformed, "3 units")]
    [InlineData(2, 0, "x", CrdtRefusal.Malformed, "surrogate")]
    [InlineData(0, 2, "", CrdtRefusal.Malformed, "surrogate")]
    [InlineData(0, 0, Lone, CrdtRefusal.Malformed, "surrogate")]
    [InlineData(0, 0, "", CrdtRefusal.Malformed, "must delete or insert")]
    internal async Task An_invalid_edit_is_rejected_and_changes_nothing(int index, int delete, string insert, CrdtRefusal reason, string why)
    {
        var name = New();
        using var ada = await OpenAsync("n1", name, "ada");
        await ada.TextBecomesAsync("");
        await ada.EditAsync(0, 0, "a\U0001F40C");
        await ada.TextBecomesAsync("a\U0001F40C");
        var refused = await Assert.ThrowsAsync<CrdtRefusedException>(() => ada.EditAsync(index, delete, insert is Lone ? "\uD83D" : insert));
        Assert.Equal(reason, refused.Reason);
        Assert.Contains(why, refused.Message, StringComparison.Ordinal);
        Assert.Equal(DocumentOutcomeKind.Accepted, (await ada.EditAsync(3, 0, "!")).Kind);
        await ada.TextBecomesAsync("a\U0001F40C!");
    }

    [Fact]
    public async Task Oversized_edits_unknown_sessions_and_invalid_names_are_rejected()
    {
        var name = New();
        using var ada = await OpenAsync("n1", name, "ada");
        await ada.TextBecomesAsync("");
        var noise = Convert.ToBase64String(RandomNumberGenerator.GetBytes(40_000));
        var refused = await Assert.ThrowsAsync<CrdtRefusedException>(() => ada.EditAsync(0, 0, noise));
        Assert.Equal(CrdtRefusal.TooLarge, refused.Reason);
        Assert.Contains("actordist.crdts.max-state", refused.Message, StringComparison.Ordinal);

        var edit = new DocumentEdit(ada.Revision, 0, 0, "x", "stranger", Cursor: null);
        foreach (var document in (string[])[name, New()])
        {
            refused = await Assert.ThrowsAsync<CrdtRefusedException>(() => nodes.DocumentsOf("n1").EditAsync(document, edit, Cancel));
            Assert.Equal(CrdtRefusal.NotFound, refused.Reason);
        }

        await Assert.ThrowsAsync<CrdtRefusedException>(() => OpenAsync("n1", "a/b", "ada"));
        await Assert.ThrowsAsync<CrdtRefusedException>(() => OpenAsync("n1", name, ""));
        await Assert.ThrowsAsync<CrdtRefusedException>(() => nodes.DocumentsOf("n1").MoveAsync(name, "ada", "line\nbreak", 0, Cancel));
    }

    [Fact]
    public async Task A_session_that_reconnects_receives_the_edits_that_it_missed()
    {
        var name = New();
        using var ada = await OpenAsync("n1", name, "ada");
        await ada.TextBecomesAsync("");
        await ada.EditAsync(0, 0, "a");
        await ada.TextBecomesAsync("a");
        var seen = ada.Revision;
        await ada.EditAsync(1, 0, "b");
        await ada.TextBecomesAsync("ab");

        using var back = await OpenAsync("n1", name, "back", seen, "a");
        await back.UntilAsync(() => back.Revision == ada.Revision, () => "it is up to date");
        Assert.Equal("ab", back.Text);
        Assert.Equal("b", Assert.Single(Assert.Single(back.Changes).Splices).Inserted);
        using var strange = await OpenAsync("n1", name, "strange", new DocumentRevision(1, 1));
        await strange.TextBecomesAsync("ab");
        Assert.Empty(strange.Changes);
        using var elsewhere = await OpenAsync("n2", name, "elsewhere", seen);
        await elsewhere.TextBecomesAsync("ab");
    }

    [Fact]
    public async Task Every_node_sees_the_open_sessions_and_their_cursors()
    {
        var name = New();
        using var ada = await OpenAsync("n1", name, "ada");
        var bob = await OpenAsync("n2", name, "bob");
        await ada.UntilAsync(() => ada.Present.Any(writer => writer is { Session: "bob", Node: "n2" }), () => "bob is seen at n1");
        await bob.UntilAsync(() => bob.Present.Any(writer => writer is { Session: "ada", Node: "n1" }), () => "ada is seen at n2");
        await bob.MoveAsync(3);
        await ada.UntilAsync(() => ada.Present.Any(writer => writer is { Session: "bob", Index: 3 }), () => "bob's cursor is seen at n1");
        bob.Dispose();
        await ada.UntilAsync(() => ada.Present.Count == 1, () => "bob is gone");
        await Assert.ThrowsAsync<CrdtRefusedException>(() => bob.MoveAsync(4));
    }

    [Fact]
    public async Task Deleting_the_crdt_ends_its_document_sessions()
    {
        var name = New();
        using var ada = await OpenAsync("n1", name, "ada");
        await ada.TextBecomesAsync("");
        await ada.EditAsync(0, 0, "a");
        await nodes["n1"].DeleteAsync(new CrdtName(CrdtTypes.Named("text"), name), CrdtLevel.Local, Cancel);
        await ada.UntilAsync(() => ada.IsDeleted, () => "it is told");
        await Eventually.HoldsAsync(
            async () => (await Assert.ThrowsAsync<CrdtRefusedException>(() => OpenAsync("n1", name, "late"))).Reason == CrdtRefusal.Conflict,
            "it cannot be opened");
        await nodes["n1"].CreateAsync(new CrdtName(CrdtTypes.Named("flag"), name + "f"), CrdtLevel.Local, Cancel);
        Assert.Equal(CrdtRefusal.Conflict, (await Assert.ThrowsAsync<CrdtRefusedException>(() => OpenAsync("n1", name + "f", "ada"))).Reason);
    }

    private Task<OpenDocument> OpenAsync(string node, string name, string session, DocumentRevision? seen = null, string text = "") =>
        OpenDocument.OpenAsync(nodes, node, name, session, seen, text);

    private static string New() => $"document-{Interlocked.Increment(ref Documents)}";
}
