using System.Diagnostics;
using System.Globalization;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Cluster.Telemetry;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Core.StateMachines.Registers;
using Akka.Actor;

namespace ActorDist.Cluster.Recipes;

/// <summary>Implements recipes on top of the replicated state machines.</summary>
internal sealed class RecipeClient(
    IConsensus consensus,
    IRegisterWatch watch,
    SessionGroups groups,
    KnownSessions known,
    SessionEnd end,
    WaitEnds ends,
    ActorSystem system,
    NodeEventLog events,
    RegisterSettings registers,
    RecipeSettings settings)
    : IRecipes
{
    /// <summary>The maximum number of attempts for an idempotent command whose outcome is unknown.</summary>
    public const int Attempts = 3;

    /// <summary>The number of sessions per renewal command. The reply can hold this many session numbers of maximum length.</summary>
    private const int RenewalBatch = 50;

    private static readonly OperationTimes Times = new("recipe", "kind");
    private static readonly byte[] Read = new RecipeCommand(RecipeOperation.Get).Encode();
    private readonly ActorSelection _keeper = system.ActorSelection($"/user/{SessionKeeper.Name}");
    private readonly SharedEntries<(string Kind, string Name, string Session, string Contender), WaitingPlace> _places = new();
    private int _waits;

    /// <inheritdoc/>
    public async Task<(SessionId? Session, RecipeResult Result)> OpenAsync(TimeSpan lease, string owner)
    {
        var command = new RecipeCommand(RecipeOperation.Open) { Number = (long)lease.TotalMilliseconds, Name = owner };
        while (true)
        {
            var (group, sentAt) = (groups.Current, Stopwatch.GetTimestamp());
            var result = await ExecuteAsync(SessionMachine.KindName, group, command);
            if (result.Is(RecipeStatus.Full))
            {
                groups.Leave(group);
                continue;
            }

            if (!result.IsOk)
                return (null, result);
            var session = new SessionId(group, result.Reply.Token);
            known.Renewed(session, sentAt);
            return (session, result);
        }
    }

    /// <inheritdoc/>
    public async Task<RecipeSession> StartAsync(TimeSpan lease, string owner)
    {
        var began = Stopwatch.GetTimestamp();
        var (session, result) = await OpenAsync(lease, owner);
        var started = new RecipeSession(this, session ?? throw new RecipeException("session", result), lease, began);
        _keeper.Tell(new SessionKeeper.Keep(started));
        return started;
    }

    /// <inheritdoc/>
    public async Task<(IReadOnlyList<SessionId> Lost, RecipeResult Result)> RenewAsync(IReadOnlyCollection<SessionId> sessions)
    {
        var lost = new List<SessionId>();
        RecipeResult? last = null;
        var sentAt = Stopwatch.GetTimestamp();
        foreach (var group in sessions.GroupBy(session => session.Group, StringComparer.Ordinal))
        {
            foreach (var batch in group.Chunk(RenewalBatch))
            {
                var numbers = batch.Select(session => session.Number.ToString(CultureInfo.InvariantCulture)).ToArray();
                last = await ExecuteAsync(
                    SessionMachine.KindName, group.Key, new RecipeCommand(RecipeOperation.Renew) { Items = numbers });
                if (!last.IsOk)
                    return (lost, last);
                lost.AddRange(SessionMachine.Lost(last.Reply).Select(number => new SessionId(group.Key, number)));
                foreach (var session in batch.Except(lost))
                    known.Renewed(session, sentAt);
            }
        }

        return (lost, last ?? throw new FormatException("there is no session to renew"));
    }

    /// <inheritdoc/>
    public async Task<RecipeResult> CloseAsync(SessionId session)
    {
        var result = await ExecuteAsync(
            SessionMachine.KindName, session.Group, new RecipeCommand(RecipeOperation.Close) { Number = session.Number });
        known.Ended(session);
        if (result.IsOk)
            await end.EvictClosedAsync(session);
        return result;
    }

    /// <inheritdoc/>
    public async Task<RecipeResult> ExecuteAsync(string kind, string name, RecipeCommand command, string? idempotencyKey = null) =>
        Recorded(kind, name, command, await DoAsync(kind, name, WithTicket(command, 0), idempotencyKey));

    private async Task<RecipeResult> DoAsync(string kind, string name, RecipeCommand command, string? idempotencyKey, bool isStep = false)
    {
        var key = new RegisterKey(kind, name);
        var body = command.Encode();
        var isRead = RecipeMachines.Of(kind).IsRead(body);
        var options = new OperationOptions(isRead ? ReadMode.Linearizable : null, idempotencyKey)
        {
            Request = idempotencyKey is null ? null : RequestOf(command),
            HasSteps = !isStep && MayHold(command),
        };
        var answer = command.Session.Length > 0 && MayHold(command)
            ? HoldAsync(key, command, body, options)
            : SendAsync(key, body, options);
        return await Times.MeasureAsync(kind, answer, static result => result.Outcome);
    }

    /// <inheritdoc/>
    public Task<RecipeResult> ExecuteAsync(
        string kind, string name, RecipeCommand command, string? idempotencyKey, TimeSpan patience, CancellationToken cancellation) =>
        ExecuteAsync(kind, name, command, idempotencyKey, patience, keepsPlace: false, cancellation);

    /// <inheritdoc/>
    public Task<RecipeResult> QueueAsync(string kind, string name, RecipeCommand command, TimeSpan patience, CancellationToken cancellation) =>
        QueueAsync(kind, name, command, idempotencyKey: null, patience, cancellation);

    /// <inheritdoc/>
    public async Task<RecipeResult> QueueAsync(
        string kind, string name, RecipeCommand command, string? idempotencyKey, TimeSpan patience, CancellationToken cancellation)
    {
        if (command.Operation != RecipeOperation.Acquire || command.Reentrant || command.NoWait)
            throw new FormatException("keepPlace requires an acquire without noWait or reentrant");
        var result = await ExecuteAsync(kind, name, command, idempotencyKey, patience, keepsPlace: true, cancellation);

        // Report "already held" as success. A repeated call continues the same wait, and the caller may have lost the reply with the grant.
        return result.Reply.Status == RecipeStatus.AlreadyHeld
            ? new RecipeResult(OutcomeKind.Done, result.Reply with { Status = RecipeStatus.Ok }, result.Version)
            : result;
    }

    private async Task<RecipeResult> ExecuteAsync(
        string kind, string name, RecipeCommand command, string? idempotencyKey, TimeSpan patience, bool keepsPlace, CancellationToken cancellation)
    {
        if (Interlocked.Increment(ref _waits) > settings.MaxWaits)
        {
            Interlocked.Decrement(ref _waits);
            var error = $"this node has reached its limit of {settings.MaxWaits} waiting callers (actordist.recipes.max-waits); try again";
            return NotSent(new RecipeResult(OutcomeKind.Failed, default, Error: error), idempotencyKey);
        }

        var contender = (kind, name, command.Session, command.Name);
        var place = _places.Enter(contender);
        try
        {
            var ticket = keepsPlace ? GrantTicket.None : command.NoWait ? 0 : GrantTicket.Draw;
            var result = await DoAsync(kind, name, WithTicket(command, ticket), idempotencyKey);
            var key = new RegisterKey(kind, name);
            if (idempotencyKey is not null && patience != TimeSpan.Zero && result.Is(RecipeStatus.Empty))
                result = await WithOriginalStepKeysAsync(key, command, idempotencyKey, result);
            if (result.Outcome == OutcomeKind.Done && RecipeWait.CanEnd(kind, command, result.Reply))
            {
                var waiter = new RecipeWaiter(
                    key,
                    WithTicket(command, GrantTicket.Present(result.Reply.Token)),
                    result,
                    idempotencyKey,
                    WaitingSessionOf(command, key),
                    watch,
                    (step, stepKey) => DoAsync(kind, name, step, stepKey, isStep: true));
                result = await waiter.WaitInPlaceAsync(patience, keepsPlace, place, ends, cancellation);
            }

            return Recorded(kind, name, command, result);
        }
        finally
        {
            _places.Leave(contender);
            Interlocked.Decrement(ref _waits);
        }
    }

    /// <inheritdoc/>
    public async Task<RecipeChange?> WatchAsync(
        string kind, string name, long after, TimeSpan patience, CancellationToken cancellation)
    {
        var isRegister = string.Equals(kind, RegisterStateMachine.KindName, StringComparison.Ordinal);
        if (!isRegister)
            _ = RecipeMachines.Of(kind);
        return await watch.NextAsync(
            new RegisterKey(kind, name), after, isRegister ? RegisterCommand.Get() : Read, patience, cancellation) is { } now
            ? new RecipeChange(now.Version, now.Exists, now.Content)
            : null;
    }

    /// <summary>
    /// Detects a take in old data, and keeps its plain step keys. With different keys, a retry would take a second item.
    /// Such a record has no fingerprint, so it alone matches the fingerprints of both forms.
    /// </summary>
    private async Task<RecipeResult> WithOriginalStepKeysAsync(RegisterKey queue, RecipeCommand take, string key, RecipeResult first)
    {
        if (IdempotentOperations.IsPlain(first.StepKeyPrefix))
            return first;
        var oldPrefix = IdempotentOperations.PlainStepKeyPrefix(key);
        var replay = await SendOnceAsync(queue, take.Encode(), new OperationOptions(IdempotencyKey: key) { Request = RequestOf(take) });
        return replay.IsKeyReused ? first : NotSent(replay, key) with { StepKeyPrefix = oldPrefix };
    }

    /// <summary>
    /// The request bytes that a retry must match. They omit the session, which changes after a crash. Negative tokens become 0, because
    /// old records have withdrawals without a token.
    /// </summary>
    private static byte[] RequestOf(RecipeCommand command) => (command with { Session = "", Token = Math.Max(command.Token, 0) }).Encode();

    private RecipeResult Recorded(string kind, string name, RecipeCommand command, RecipeResult result)
    {
        EventKind? what = command.Operation switch
        {
            RecipeOperation.Acquire or RecipeOperation.Take => EventKind.RecipeGranted,
            RecipeOperation.Release or RecipeOperation.Acknowledge => EventKind.RecipeReleased,
            _ => null,
        };
        if (what is { } happened && result.IsOk && events.TakesSample(happened))
            events.Record(happened, $"{kind}/{name}", detail: string.Create(CultureInfo.InvariantCulture, $"token {result.Reply.Token}, session {command.Session}"));

        // Clear the token of a queued acquire. It holds the waiter's ticket, which the caller could mistake for a fencing token.
        var isQueued = command.Operation == RecipeOperation.Acquire && result.Is(RecipeStatus.Waiting);
        var reply = isQueued ? result.Reply with { Token = 0 } : result.Reply;
        return result with { Reply = reply, StepKeyPrefix = null, HasCopyInDoubt = false };
    }

    private WaitingSession WaitingSessionOf(RecipeCommand command, RegisterKey key)
    {
        SessionId? session = command.Session.Length > 0 ? SessionId.Parse(command.Session) : null;
        var lease = session is { } id ? known.LeaseOf(id, key) ?? settings.DefaultLease : default;
        return new WaitingSession(this, known, session, lease);
    }

    /// <summary>
    /// Adjusts the result of an attempt that was not sent. With an idempotency key it may not be a definite failure, because an earlier
    /// attempt may have succeeded.
    /// </summary>
    private static RecipeResult NotSent(RecipeResult result, string? key) =>
        result.Outcome == OutcomeKind.Failed && key is not null ? result with { Outcome = GeneratedKey.OutcomeWithoutLookup(key) } : result;

    private static bool MayHold(RecipeCommand command) =>
        command.Operation is RecipeOperation.Acquire or RecipeOperation.Join or RecipeOperation.Take;

    /// <summary>Replaces an acquire command's token with a <see cref="GrantTicket"/> value. Other commands are unchanged.</summary>
    private static RecipeCommand WithTicket(RecipeCommand command, long token) =>
        command.Operation == RecipeOperation.Acquire ? command with { Token = token } : command;

    /// <summary>Sends a command after which the session may hold something, and repeats it after a lost reply if that is safe.</summary>
    private async Task<RecipeResult> HoldAsync(RegisterKey key, RecipeCommand command, byte[] body, OperationOptions options)
    {
        var session = SessionId.Parse(command.Session);
        var result = command.Reentrant || command.Operation == RecipeOperation.Take
            ? await SendAsync(key, body, options, session)
            : await RepeatAsync(() => SendAsync(key, body, options, session));
        result = result with
        {
            Reply = GrantTicket.Resolve(command, result.Reply),
            HasCopyInDoubt = result.HasCopyInDoubt && options.IdempotencyKey is null,
        };
        return result.HasCopyInDoubt && result.Is(RecipeStatus.AlreadyHeld) ? AfterCopyInDoubt(result) : result;
    }

    /// <summary>
    /// Retries a command whose outcome is unknown. A failed retry leaves it unknown, because the first attempt may have succeeded.
    /// </summary>
    private static async Task<RecipeResult> RepeatAsync(Func<Task<RecipeResult>> send)
    {
        var result = await send();
        if (result.Outcome != OutcomeKind.Unknown)
            return result;
        for (var attempt = 1; result.Outcome != OutcomeKind.Done && attempt < Attempts; attempt++)
            result = await send();
        return result is { Outcome: OutcomeKind.Failed, IsKeyReused: false }
            ? result with { Outcome = OutcomeKind.Unknown }
            : result with { HasCopyInDoubt = true, IsReplay = false };
    }

    /// <summary>After a lost reply, "already held" can mean this call's grant or another call's. The result keeps its reply.</summary>
    public static RecipeResult AfterCopyInDoubt(RecipeResult alreadyHeld) => alreadyHeld with
    {
        Outcome = OutcomeKind.Unknown,
        Error = $"a reply was lost. This contender holds token {alreadyHeld.Reply.Token}, but another request may have acquired it. "
            + "An idempotency key avoids this",
    };

    /// <summary>
    /// Sends a command that may acquire something for the session. Session cleanup covers only commands that arrive within the normal
    /// timeout. If this one was delayed for longer, this method checks the session again and evicts it if it has ended.
    /// </summary>
    private async Task<RecipeResult> SendAsync(RegisterKey key, byte[] body, OperationOptions options, SessionId session)
    {
        var (sentAt, bound) = (known.RenewedAt(session) ?? 0, known.LeaseOf(session, key) ?? TimeSpan.Zero);
        if (Stopwatch.GetElapsedTime(sentAt) >= bound)
        {
            (sentAt, bound) = (Stopwatch.GetTimestamp(), registers.OperationTimeout);
            if (await AttachAsync(session, key) is { } refused)
                return NotSent(refused, options.IdempotencyKey);
        }

        var result = await SendAsync(key, body, options);
        if (Stopwatch.GetElapsedTime(sentAt) < bound || await AttachAsync(session, key) is not { } ended)
            return result;

        // If the session's status cannot be read, report an unknown outcome, unless the command itself definitely failed.
        if (ended.Outcome != OutcomeKind.Done)
            return result.Outcome == OutcomeKind.Failed ? result : ended with { Outcome = OutcomeKind.Unknown };
        await SendAsync(key, new RecipeCommand(RecipeOperation.Evict) { Session = $"{session}" }.Encode(), default);
        return ended;
    }

    /// <summary>Records the recipe in the session, so that it is released when the session ends.</summary>
    /// <returns>The failure, or null on success.</returns>
    private async Task<RecipeResult?> AttachAsync(SessionId session, RegisterKey key)
    {
        var result = await ExecuteAsync(
            SessionMachine.KindName,
            session.Group,
            new RecipeCommand(RecipeOperation.Attach) { Number = session.Number, Name = key.Text });
        if (result.Is(RecipeStatus.NotFound))
            return result with { Reply = new RecipeReply(RecipeStatus.Expired) };
        if (!result.IsOk)
            return result;
        known.Attached(session, key, TimeSpan.FromMilliseconds(result.Reply.Number));
        return null;
    }

    /// <summary>
    /// Sends a command. Session commands are retried, which is safe because an accidentally duplicated session just expires.
    /// </summary>
    private Task<RecipeResult> SendAsync(RegisterKey key, byte[] body, OperationOptions options) =>
        key.Kind.SequenceEqual(SessionMachine.KindName) ? RepeatAsync(() => SendOnceAsync(key, body, options)) : SendOnceAsync(key, body, options);

    private async Task<RecipeResult> SendOnceAsync(RegisterKey key, byte[] body, OperationOptions options)
    {
        var answer = await consensus.ExecuteAsync(key, body, options);
        var outcome = answer.Outcome;
        return outcome.Kind == OutcomeKind.Done
            ? new RecipeResult(OutcomeKind.Done, RecipeReply.Decode(outcome.Reply), outcome.Version ?? 0)
            {
                StepKeyPrefix = answer.StepKeyPrefix,
                IsReplay = outcome.IsReplay,
            }
            : new RecipeResult(outcome.Kind, default, outcome.Version ?? 0, outcome.Reason) { IsKeyReused = outcome.Name == NameVerdict.Reused };
    }
}
