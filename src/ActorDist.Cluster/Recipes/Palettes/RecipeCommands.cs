using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Commands;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Counting;
using ActorDist.Core.Recipes.Fencing;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Partitioning;
using ActorDist.Core.Recipes.Queueing;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Recipes.Palettes;

/// <summary>Handles the commands of <see cref="RecipePalette"/>.</summary>
internal sealed class RecipeCommands : CommandHandlerActor
{
    private static readonly TimeSpan LongestWait = TimeSpan.FromHours(24);
    private readonly Dictionary<IActorRef, CancellationTokenSource> _waiting = [];
    private readonly IRecipes _recipes;
    private readonly RecipeSettings _settings;

    public RecipeCommands(IRecipes recipes, RecipeSettings settings)
        : base(RecipePalette.Definition)
    {
        (_recipes, _settings) = (recipes, settings);
        Receive<Terminated>(gone =>
        {
            if (_waiting.Remove(gone.ActorRef, out var wait))
                wait.Cancel();
        });
        Sessions();
        foreach (var kind in new[] { LockMachine.KindName, SemaphoreMachine.KindName, ElectionMachine.KindName })
        {
            Acquire($"{kind} acquire", kind, (command, arguments) => kind switch
            {
                LockMachine.KindName => command with { Reentrant = arguments.Has("reentrant") },
                SemaphoreMachine.KindName => command with
                {
                    Limit = arguments.Integer("limit", 1, RecipeLimits.MaxContenders),
                    Number = arguments.Integer("permits", 1, RecipeLimits.MaxContenders),
                },
                _ => command with { Data = Bytes(arguments) },
            });
            Release(kind);
        }

        Acquire("rwlock read", ReadWriteLockMachine.KindName, (command, _) => command);
        Acquire("rwlock write", ReadWriteLockMachine.KindName, (command, _) => command with { Number = 1 });
        Release(ReadWriteLockMachine.KindName);
        Simple("election proclaim", ElectionMachine.KindName, RecipeOperation.Proclaim, (command, arguments) =>
            Contender(command, arguments) with { Token = arguments.Number("token"), Data = Bytes(arguments) });
        Gatherings();
        Counting();
        Queues();
        Simple("fenced put", FencedMachine.KindName, RecipeOperation.Put, (command, arguments) =>
            command with { Token = arguments.Number("token"), Data = Bytes(arguments) });
        Process("partition", (_, arguments) => Context.ActorOf(PartitionTail.Props(
            Sender, _recipes, arguments.Required("key"), arguments.ArgumentValue("name"),
            arguments.Required("set").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries), Lease(arguments))));
        Process("watch", (_, arguments) => Context.ActorOf(WatchTail.Props(
            Sender, _recipes, Watched(arguments), arguments.Has("after") ? arguments.Number("after", minimum: 0) : -1)));
        foreach (var kind in new[]
                 {
                     LockMachine.KindName, ReadWriteLockMachine.KindName, SemaphoreMachine.KindName, ElectionMachine.KindName,
                     GroupMachine.KindName, DoubleBarrierMachine.KindName, CounterMachine.KindName, QueueMachine.KindName,
                     WorkQueueMachine.KindName, PartitionMachine.KindName, FencedMachine.KindName,
                 })
        {
            Simple($"{kind} show", kind, RecipeOperation.Get, (command, _) => command);
        }
    }

    protected override void PostStop()
    {
        foreach (var wait in _waiting.Values)
            wait.Cancel();
    }

    private void Sessions()
    {
        Process("session open", (_, arguments) => Answer(async () =>
        {
            var lease = Lease(arguments);
            var (session, result) = await _recipes.OpenAsync(lease, arguments.ArgumentValue("owner") ?? "");
            return session is { } id ? Opened(id, lease) : RecipeRows.Result("session", "", RecipeOperation.Open, result, session: null);
        }));
        Process("session renew", (_, arguments) => Answer(() => RenewAsync(Session(arguments))));
        Process("session keep", (_, arguments) => Context.ActorOf(SessionTail.Props(Sender, _recipes, Session(arguments))));
        Process("session close", (_, arguments) => Answer(async () =>
        {
            var session = Session(arguments);
            var result = await _recipes.CloseAsync(session);
            return RecipeRows.Result(SessionMachine.KindName, $"{session}", RecipeOperation.Close, result, session: null);
        }));
    }

    private void Gatherings()
    {
        Simple("barrier raise", BarrierMachine.KindName, RecipeOperation.Set, (command, _) => command);
        Simple("barrier lift", BarrierMachine.KindName, RecipeOperation.Lift, (command, _) => command);
        Process("barrier wait", (_, arguments) => Wait(
            BarrierMachine.KindName, arguments, session: null, new RecipeCommand(RecipeOperation.Get), doesWait: true));
        Simple("group join", GroupMachine.KindName, RecipeOperation.Join, (command, arguments) =>
            command with { Name = arguments.Required("name"), Data = Bytes(arguments) });
        Simple("group leave", GroupMachine.KindName, RecipeOperation.Leave, Contender);
        Process("double-barrier enter", (_, arguments) => Wait(
            DoubleBarrierMachine.KindName, arguments, arguments.ArgumentValue("session") ?? "",
            new RecipeCommand(RecipeOperation.Join)
            {
                Name = arguments.Required("name"),
                Number = arguments.Integer("count", 1, RecipeLimits.MaxMembers),
            },
            doesWait: true));
        Process("double-barrier leave", (_, arguments) => Wait(
            DoubleBarrierMachine.KindName, arguments, arguments.Required("session"),
            new RecipeCommand(RecipeOperation.Leave) { Name = arguments.Required("name") }, doesWait: true));
    }

    private void Counting()
    {
        Simple("counter add", CounterMachine.KindName, RecipeOperation.Add, (command, arguments) =>
            command with { Number = arguments.Number("number") });
        Simple("counter set", CounterMachine.KindName, RecipeOperation.Set, (command, arguments) =>
            command with { Number = arguments.Number("number") });
    }

    private void Queues()
    {
        Simple("queue put", QueueMachine.KindName, RecipeOperation.Put, (command, arguments) => command with { Data = Bytes(arguments) });
        Process("queue take", (_, arguments) => Wait(
            QueueMachine.KindName, arguments, session: null, new RecipeCommand(RecipeOperation.Take), Waits(arguments)));
        Simple("work-queue put", WorkQueueMachine.KindName, RecipeOperation.Put, (command, arguments) =>
            command with { Data = Bytes(arguments), Limit = arguments.Integer("deliveries", 1, RecipeLimits.MaxDeliveries) });
        Process("work-queue take", (_, arguments) => Wait(
            WorkQueueMachine.KindName, arguments, arguments.ArgumentValue("session") ?? "", new RecipeCommand(RecipeOperation.Take),
            Waits(arguments)));
        foreach (var (word, operation) in new[] { ("ack", RecipeOperation.Acknowledge), ("reject", RecipeOperation.Reject) })
        {
            Simple($"work-queue {word}", WorkQueueMachine.KindName, operation, (command, arguments) =>
                command with { Token = arguments.Number("token") });
        }

        foreach (var (word, operation) in new[] { ("requeue", RecipeOperation.Requeue), ("drop", RecipeOperation.Drop) })
        {
            Simple($"work-queue {word}", WorkQueueMachine.KindName, operation, (command, arguments) =>
                command with { Number = arguments.Number("number") });
        }
    }

    private void Acquire(string name, string kind, Func<RecipeCommand, CommandArguments, RecipeCommand> fill) =>
        Process(name, (_, arguments) =>
        {
            var command = new RecipeCommand(RecipeOperation.Acquire)
            {
                Name = arguments.ArgumentValue("name") ?? "",
                NoWait = !Waits(arguments),
            };
            Wait(kind, arguments, arguments.ArgumentValue("session") ?? "", fill(command, arguments), Waits(arguments));
        });

    private void Release(string kind) => Simple($"{kind} release", kind, RecipeOperation.Release, (command, arguments) =>
        Contender(command, arguments) with { Token = arguments.Number("token") });

    /// <summary>A command that answers at once.</summary>
    private void Simple(
        string name, string kind, RecipeOperation operation, Func<RecipeCommand, CommandArguments, RecipeCommand> fill) =>
        Process(name, (_, arguments) =>
        {
            var command = fill(new RecipeCommand(operation), arguments);
            var opens = operation == RecipeOperation.Join;
            var id = arguments.IdempotencyKey("id");
            Answer(() => ExecuteAsync(
                kind, arguments.Required("key"), command, opens ? arguments.ArgumentValue("session") ?? "" : null,
                opens ? LeaseOfNew(arguments, arguments.ArgumentValue("session") ?? "") : default, id, TimeSpan.Zero, CancellationToken.None));
        });

    /// <summary>Runs a command that may block. The wait is cancelled if the client disconnects.</summary>
    private void Wait(string kind, CommandArguments arguments, string? session, RecipeCommand command, bool doesWait)
    {
        var patience = doesWait ? arguments.Duration("for", TimeSpan.Zero, LongestWait) : TimeSpan.Zero;
        var lease = LeaseOfNew(arguments, session);
        var id = arguments.IdempotencyKey("id", needsKey: command.Operation != RecipeOperation.Acquire || command.Reentrant);
        var wait = new CancellationTokenSource();
        _waiting[Sender] = wait;
        Context.Watch(Sender);
        Answer(() => ExecuteAsync(kind, arguments.Required("key"), command, session, lease, id, patience, wait.Token));
    }

    /// <summary>
    /// Executes a command and formats the result. An empty session means that one is opened with the given lease, and null means that none
    /// is needed.
    /// </summary>
    private async Task<CommandResponse> ExecuteAsync(
        string kind,
        string name,
        RecipeCommand command,
        string? session,
        TimeSpan lease,
        string? id,
        TimeSpan patience,
        CancellationToken cancellation)
    {
        SessionId? opened = null;
        if (session is "")
        {
            (opened, var opening) = await _recipes.OpenAsync(lease, "pbm");
            if (opened is null)
                return RecipeRows.Result(SessionMachine.KindName, "", RecipeOperation.Open, opening, session: null);
            session = $"{opened}";
        }

        command = session is null ? command : command with { Session = session };
        RecipeResult? result = null;
        try
        {
            result = await _recipes.ExecuteAsync(kind, name, command, id, patience, cancellation);
            return RecipeRows.Result(kind, name, command.Operation, result, session);
        }
        finally
        {
            if (opened is { } own && result is not { IsOk: true } && result?.Outcome != OutcomeKind.Unknown)
                await _recipes.CloseAsync(own);
        }
    }

    private async Task<CommandResponse> RenewAsync(SessionId session)
    {
        var (lost, result) = await _recipes.RenewAsync([session]);
        if (lost.Count > 0)
            result = result with { Reply = new RecipeReply(RecipeStatus.Expired) };
        return RecipeRows.Result(SessionMachine.KindName, $"{session}", RecipeOperation.Renew, result, session: null);
    }

    private void Answer(Func<Task<CommandResponse>> answer) => _ = answer().PipeTo(
        Sender, Self, failure: e => new ErroredCommandResponse(e is OperationCanceledException ? "the wait was cancelled" : e.Message));

    /// <summary>Returns the lease for a new session. Rejects the lease argument if the command uses an existing session.</summary>
    private TimeSpan LeaseOfNew(CommandArguments arguments, string? session) => session is "" ? Lease(arguments)
        : arguments.Takes("lease") && arguments.Has("lease") ? throw new CommandRefusedException("'lease' applies only to a new session; omit it or the session")
        : default;

    /// <summary>Passing --for implies --wait.</summary>
    private static bool Waits(CommandArguments arguments) => arguments.Has("wait") || arguments.Has("for");

    private TimeSpan Lease(CommandArguments arguments) => arguments.ArgumentValue("lease") is null
        ? _settings.DefaultLease
        : arguments.Duration(
            "lease", TimeSpan.FromMilliseconds(RecipeLimits.MinLease), TimeSpan.FromMilliseconds(RecipeLimits.MaxLease));

    private static CommandResponse Opened(SessionId session, TimeSpan lease) => new(
        $"{session} | open | lease {lease.TotalSeconds:0.###} s",
        data: new JsonObject { ["session"] = $"{session}", ["outcome"] = "ok", ["leaseMs"] = (long)lease.TotalMilliseconds });

    private static RecipeCommand Contender(RecipeCommand command, CommandArguments arguments) =>
        command with { Session = arguments.Required("session"), Name = arguments.ArgumentValue("name") ?? "" };

    private static SessionId Session(CommandArguments arguments)
    {
        try
        {
            return SessionId.Parse(arguments.Required("session"));
        }
        catch (FormatException e)
        {
            throw new CommandRefusedException(e.Message);
        }
    }

    private static RegisterKey Watched(CommandArguments arguments) =>
        RegisterKey.TryParse(arguments.Required("key"), out var key, out var error) ? key : throw new CommandRefusedException(error);

    private static byte[] Bytes(CommandArguments arguments) => Encoding.UTF8.GetBytes(arguments.ArgumentValue("value") ?? "");
}
