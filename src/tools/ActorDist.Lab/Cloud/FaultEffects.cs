using ActorDist.Harness.Cloud;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Cloud;

/// <summary>
/// Applies injected faults to servers and listings. It marks each affected server in the ledger, so that an audit can tell the cloud's
/// mistakes from the autoscaler's. Only the ledger's writer may call it.
/// </summary>
internal sealed class FaultEffects(CloudLedger ledger, TimeProvider time)
{
    /// <summary>The changes that listings still hide. A restart of the cloud reveals them.</summary>
    private readonly Dictionary<string, LateChange> _late = new(StringComparer.Ordinal);

    public CloudReply Create(NewServer order, Trouble trouble)
    {
        var reply = ledger.Create(order, trouble.Quota);
        if (reply is not { StatusCode: StatusCodes.Status201Created, Body: CloudServer created } || trouble == Trouble.None)
            return reply;

        Spoil(order.Group, created.Id, trouble);
        if (trouble.Twice)
        {
            var twin = ledger.Duplicate(order);
            Spoil(order.Group, twin, trouble);
            ledger.RecordFault(order.Group, twin, "twice");
        }

        return reply with { Body = ledger.Find(created.Id) };
    }

    public CloudReply Delete(string group, string id, long epoch, Trouble trouble)
    {
        if (trouble.HalfDeleted)
            return ledger.Refusal("delete", group, epoch, id, token: "") ?? PretendToDelete(group, id);
        if (trouble.ListedLate == TimeSpan.Zero)
            return ledger.Delete(group, id, epoch);

        var before = ledger.Find(id);
        var reply = ledger.Delete(group, id, epoch);
        if (reply.StatusCode == StatusCodes.Status204NoContent)
            _late[id] = new LateChange(group, time.GetUtcNow() + trouble.ListedLate, before);
        return reply;
    }

    public CloudReply List(string group, string? marker, int limit, Trouble trouble)
    {
        ForgetVisibleChanges();
        var page = ledger.List(group, marker, Math.Min(limit, trouble.Page ?? limit));
        var servers = page.Servers.Where(server => !_late.ContainsKey(server.Id)).ToList();
        if (page.Next is null)
        {
            var changes = _late.Values.Where(change => string.Equals(change.Group, group, StringComparison.Ordinal));
            var deleted = changes.Select(change => change.Before).OfType<CloudServer>();
            servers.AddRange(deleted.Select(ledger.WithNodes));
        }

        return new CloudReply(StatusCodes.Status200OK, page with { Servers = servers });
    }

    /// <summary>Sets a server's status as the cloud's operator, for example to simulate a hardware failure.</summary>
    public CloudReply SetStatus(string id, string status)
    {
        var reply = ledger.SetStatus(id, status);
        if (reply.Body is CloudServer server && status is not "ACTIVE")
            ledger.RecordFault(server.Group, id, $"set to {status} by the operator");
        return reply;
    }

    private void Spoil(string group, string id, Trouble trouble)
    {
        if (trouble.Stuck)
        {
            ledger.StallBuild(id);
            ledger.RecordFault(group, id, "stuck");
        }

        if (trouble.BuildError)
        {
            ledger.FailBuild(id);
            ledger.RecordFault(group, id, "build-error");
        }

        if (trouble.ListedLate > TimeSpan.Zero)
        {
            _late[id] = new LateChange(group, time.GetUtcNow() + trouble.ListedLate, Before: null);
            ledger.RecordFault(group, id, "listed-late");
        }
    }

    private CloudReply PretendToDelete(string group, string id)
    {
        ledger.RecordFault(group, id, "half-deleted");
        var reply = ledger.SetStatus(id, "ERROR");
        return reply.StatusCode == StatusCodes.Status200OK ? new CloudReply(StatusCodes.Status204NoContent, null) : reply;
    }

    private void ForgetVisibleChanges()
    {
        foreach (var (id, change) in _late)
        {
            if (change.VisibleAt <= time.GetUtcNow())
                _late.Remove(id);
        }
    }

    /// <summary>Until the change is visible, listings show the server as it was <c>Before</c>. They omit a new server.</summary>
    private sealed record LateChange(string Group, DateTimeOffset VisibleAt, CloudServer? Before);
}
