using System.Globalization;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Recipes.Sessions;

/// <summary>
/// Kind <c>session</c>: a group of sessions in one register, so that one command renews many. <para>Leases do not compare clocks. Each
/// renewal changes <see cref="Session.Renewed"/>. A sweeper that sees no change for a whole lease on its monotonic clock proposes
/// <see cref="RecipeOperation.Expire"/>, which fails if a renewal came first. The client counts its lease from before it sent the renewal,
/// so it gives up before any sweeper can expire it, provided that both clocks run at about the same rate.</para> <para>An ended session
/// cannot be revived. <see cref="RecipeOperation.Evict"/> removes it from each of its <see cref="Session.Keys"/>, which it attached before
/// use. Its record is removed once its commands have timed out. A client paused beyond its lease may act before it notices, so its actions
/// must be fenced (<see cref="Fencing.Fence"/>).</para>
/// </summary>
internal sealed class SessionMachine() : RecipeMachine<SessionGroupState>(
    KindName, RecipeOperation.Open, RecipeOperation.Renew, RecipeOperation.Close, RecipeOperation.Expire, RecipeOperation.Attach,
    RecipeOperation.Forget), IStateMachine
{
    /// <summary>The key prefix: <c>session/group</c>.</summary>
    public const string KindName = "session";

    /// <summary>Bytes of keys per group. The rest of the register fits the other fields of all sessions at their longest.</summary>
    private const int MaxKeyBytes = 48 * 1024;

    /// <summary>
    /// The size limit of a renewal's session numbers. The reply may repeat all of them, and the register must be able to store that reply.
    /// </summary>
    private const int MaxRenewalBytes = RegisterState.MaxReplyBytes - 16;

    /// <summary>The sessions that a renewal found ended or unknown.</summary>
    /// <exception cref="FormatException">The reply is not one to a renewal.</exception>
    public static IReadOnlyList<long> Lost(in RecipeReply reply)
    {
        var text = System.Text.Encoding.UTF8.GetString(reply.Data.Span);
        return [.. text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Number)];
    }

    /// <inheritdoc/>
    ReadOnlyMemory<byte> IStateMachine.InAnotherCluster(ReadOnlyMemory<byte> content, long nowMs)
    {
        var restored = new SessionGroupState();
        restored.SessionList.AddRange(StateOf(content).Sessions.Select(session => session with { Renewed = 0 }));
        return restored.IsEmpty ? content : ContentOf(restored);
    }

    /// <inheritdoc/>
    protected override void Check(RecipeCommand command)
    {
        switch (command.Operation)
        {
            case RecipeOperation.Open:
                CheckRange("the lease in milliseconds", command.Number, RecipeLimits.MinLease, RecipeLimits.MaxLease);
                RecipeEncoding.CheckName("the owner", command.Name, mayBeEmpty: true);
                break;
            case RecipeOperation.Renew:
                CheckRange("the number of sessions", command.Items.Count, 1, RecipeLimits.MaxRenewals);
                CheckRange("the total length of the session numbers", command.Items.Sum(item => item.Length + 1), 1, MaxRenewalBytes);
                foreach (var item in command.Items)
                    _ = Number(item);
                break;
            case RecipeOperation.Attach:
                _ = new RegisterKey(command.Name);
                break;
        }
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Change(SessionGroupState state, RecipeCommand command, long version)
    {
        switch (command.Operation)
        {
            case RecipeOperation.Open:
                if (state.SessionList.Count >= RecipeLimits.MaxSessions)
                    return Unchanged(RecipeStatus.Full, number: RecipeLimits.MaxSessions);
                state.SessionList.Add(new Session(version, command.Name, (int)command.Number, version, HasEnded: false, []));
                return Changed(RecipeStatus.Ok, version);
            case RecipeOperation.Renew:
                return Renew(state, command.Items, version);
        }

        var place = state.SessionList.FindIndex(session => session.Number == command.Number);
        return place < 0 ? Unchanged(RecipeStatus.NotFound) : Change(state, place, command);
    }

    private static (RecipeReply Reply, bool IsChanged) Change(SessionGroupState state, int place, RecipeCommand command)
    {
        var session = state.SessionList[place];
        switch (command.Operation)
        {
            case RecipeOperation.Forget:
                if (!session.HasEnded)
                    return Unchanged(RecipeStatus.Busy);
                state.SessionList.RemoveAt(place);
                return Changed(RecipeStatus.Ok);
            case RecipeOperation.Expire when session.HasEnded:
            case RecipeOperation.Close when session.HasEnded:
                return Unchanged(RecipeStatus.Ok);
            case RecipeOperation.Expire when session.Renewed != command.Token:
                return Unchanged(RecipeStatus.Stale, session.Renewed);
            case RecipeOperation.Expire or RecipeOperation.Close:
                state.SessionList[place] = session with { HasEnded = true };
                return Changed(RecipeStatus.Ok);
            default:
                return Attach(state, place, command.Name);
        }
    }

    private static (RecipeReply Reply, bool IsChanged) Attach(SessionGroupState state, int place, string key)
    {
        var session = state.SessionList[place];
        if (!session.IsUsable)
            return Unchanged(RecipeStatus.Expired);
        if (session.Keys.Contains(key, StringComparer.Ordinal))
            return Unchanged(RecipeStatus.Ok, number: session.Lease);
        List<string> keys = [.. session.Keys, key];
        var excess = state.SessionList.SelectMany(each => each.Keys).Append(key).Sum(SizeOf) - MaxKeyBytes;
        if (excess > 0 || keys.Count > RecipeLimits.MaxAttachments)
        {
            // Drop keys from the middle of the list. The oldest and newest are the most likely to be held, and keeping them listed lets
            // them be released without a scan.
            keys.Remove(Session.Unlisted);
            while (keys.Count > 0 && (excess > 0 || keys.Count >= RecipeLimits.MaxAttachments))
            {
                excess -= SizeOf(keys[keys.Count / 2]);
                keys.RemoveAt(keys.Count / 2);
            }

            keys.Add(Session.Unlisted);
        }

        state.SessionList[place] = session with { Keys = keys };
        return Changed(RecipeStatus.Ok, number: session.Lease);

        static int SizeOf(string key) => System.Text.Encoding.UTF8.GetByteCount(key) + 2;
    }

    private static (RecipeReply Reply, bool IsChanged) Renew(SessionGroupState state, IReadOnlyList<string> numbers, long version)
    {
        var lost = new List<string>();
        foreach (var number in numbers)
        {
            var place = state.SessionList.FindIndex(session => session.Number == Number(number) && session.IsUsable);
            if (place < 0)
                lost.Add(number);
            else
                state.SessionList[place] = state.SessionList[place] with { Renewed = version };
        }

        var reply = new RecipeReply(RecipeStatus.Ok)
        {
            Number = numbers.Count - lost.Count,
            Data = System.Text.Encoding.UTF8.GetBytes(string.Join(' ', lost)),
        };
        return (reply, lost.Count < numbers.Count);
    }

    private static long Number(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new FormatException($"'{text}' is not a session number");
}
