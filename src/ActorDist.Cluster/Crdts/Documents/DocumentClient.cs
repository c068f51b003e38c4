using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Crdts.Documents;
using Akka.Actor;
using Akka.Cluster;
using Akka.Hosting;

namespace ActorDist.Cluster.Crdts.Documents;

/// <summary>The document client, which calls this node's document actors.</summary>
internal sealed class DocumentClient(
    ActorSystem system, ICrdts crdts, IRequiredActor<DocumentDirectory> directory, CrdtCatalogue catalogue, CrdtSettings settings)
    : IDocuments
{
    private const string Type = "text";
    private const int MaxLength = 64;

    /// <summary>Longer than the document actor's own timeout.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    private readonly CrdtReplicator _replicas = new(system, settings.Timeout);
    private uint _authors;

    private UniqueAddress Node => Akka.Cluster.Cluster.Get(system).SelfUniqueAddress;

    /// <inheritdoc />
    public async Task<DocumentReader> OpenAsync(
        string name, string session, string writer, DocumentRevision? seen, CancellationToken cancellation)
    {
        await crdts.FindAsync(name, Type, cancellation);
        Check(session, writer);
        var reader = new DocumentReader(name, directory.ActorRef) { Author = NodeOrigin.Author(Node, Interlocked.Increment(ref _authors)) };
        try
        {
            await AskAsync<DocumentProtocol.Done>(reader.Opening(session, writer, seen), cancellation);
            return reader;
        }
        catch
        {
            reader.Dispose();
            throw;
        }
    }

    /// <inheritdoc />
    public async Task<DocumentOutcome> EditAsync(string name, DocumentEdit edit, CancellationToken cancellation)
    {
        RequireIndex(edit.Cursor ?? 0, "cursor");
        var text = new CrdtName(CrdtTypes.Named(Type), name);
        if (edit.Level == CrdtLevel.Local)
            return await EditHereAsync(text, edit, cancellation);
        try
        {
            await FetchAsync(text, edit.Level, cancellation);
        }
        catch (CrdtUnansweredException unanswered)
        {
            return new DocumentOutcome(DocumentOutcomeKind.Failed, edit.Revision, unanswered.ToFailedUpdate().Error);
        }

        var outcome = await EditHereAsync(text, edit, cancellation);
        if (outcome.Kind != DocumentOutcomeKind.Accepted || await ReplicateAsync(text, edit.Level, cancellation))
            return outcome;
        var error = $"{text} was changed on this node and will replicate, but too few replicas confirmed that in time";
        return new DocumentOutcome(DocumentOutcomeKind.Unknown, outcome.Revision, error);
    }

    /// <inheritdoc />
    public Task MoveAsync(string name, string session, string writer, int index, CancellationToken cancellation)
    {
        Check(session, writer);
        RequireIndex(index, "index");
        return AskAsync<DocumentProtocol.Done>(new DocumentProtocol.Move(name, session, writer, index), cancellation);
    }

    private async Task<DocumentOutcome> EditHereAsync(CrdtName text, DocumentEdit edit, CancellationToken cancellation)
    {
        await catalogue.RequireRoomAsync(text, settings.MaxKeys, cancellation);
        try
        {
            return await WriteAsync();
        }
        catch (CrdtRefusedException refused) when (refused.Reason is CrdtRefusal.Conflict or CrdtRefusal.TooLarge
            && edit.FirstId is { } id && NodeOrigin.IssuerOf(id.Origin) != NodeOrigin.Of(Node))
        {
            // The editor will insert the text again with another ID, which is safe only if no replica has this one.
            await FetchAsync(text, CrdtLevel.All, cancellation);
            return await WriteAsync();
        }

        Task<DocumentOutcome> WriteAsync() => AskAsync<DocumentOutcome>(new DocumentProtocol.Write(text.Name, edit), cancellation);
    }

    private async Task FetchAsync(CrdtName text, CrdtLevel level, CancellationToken cancellation)
    {
        try
        {
            await crdts.GetAsync(text, level, cancellation);
        }
        catch (CrdtRefusedException refused) when (refused.Reason == CrdtRefusal.NotFound)
        {
            // The replicas answered, and this is the document's first edit.
        }
    }

    private async Task<bool> ReplicateAsync(CrdtName text, CrdtLevel level, CancellationToken cancellation)
    {
        try
        {
            var key = ((ReplicatedDataType)text.Type).KeyOf(text.Name, part: 0);
            return await _replicas.WriteAsync(key, delta: null, level, cancellation);
        }
        catch (AskTimeoutException)
        {
            // This node's replicator did not hand out the state.
            return false;
        }
    }

    private async Task<T> AskAsync<T>(DocumentProtocol.ILocal message, CancellationToken cancellation)
    {
        try
        {
            return await directory.ActorRef.Ask<object>(message, Patience, cancellation) switch
            {
                T answer => answer,
                DocumentProtocol.Refused { Reason: CrdtRefusedException refused } => throw new CrdtRefusedException(refused.Reason, refused.Message),
                DocumentProtocol.Refused refused => throw new CrdtUnansweredException(refused.Reason.Message),
                var other => throw new InvalidOperationException($"{other} is no answer to {message}."),
            };
        }
        catch (AskTimeoutException)
        {
            throw new CrdtUnansweredException($"the document '{message.Document}' did not answer within {Patience.TotalSeconds:0} s; whether an edit was made is unknown");
        }
    }

    private static void Check(string session, string writer)
    {
        if (session.Length is 0 or > MaxLength || !session.All(unit => char.IsAsciiLetterOrDigit(unit) || unit is '-'))
            throw new CrdtRefusedException(CrdtRefusal.Malformed, $"a session has 1 to {MaxLength} letters, digits and dashes");
        if (writer.Length > MaxLength || writer.Any(unit => char.IsControl(unit) || char.IsSurrogate(unit)))
            throw new CrdtRefusedException(CrdtRefusal.Malformed,
                $"a writer's name must have at most {MaxLength} characters, without control characters or characters above U+FFFF");
    }

    private static void RequireIndex(int index, string what)
    {
        if (index < 0)
            throw new CrdtRefusedException(CrdtRefusal.Malformed, $"'{what}' must not be negative; it is {index}");
    }
}
