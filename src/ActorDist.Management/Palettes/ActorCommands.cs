using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Management.Palettes;

/// <summary>
/// Serves <see cref="ActorPalette"/>. It walks the local actor cells instead of sending Identify, so it never waits for a busy actor.
/// </summary>
internal sealed class ActorCommands : CommandHandlerActor
{
    /// <summary>Limits the output, because a node may run millions of entities.</summary>
    private const int MaxRows = 20_000;

    private readonly ExtendedActorSystem _system = (ExtendedActorSystem)Context.System;

    public ActorCommands()
        : base(ActorPalette.Definition)
    {
        Process("hierarchy", (_, arguments) => Hierarchy(arguments.Integer("depth", 1, 64), arguments.ArgumentValue("start")));
        Process("alive", _ => Alive());
        Process("system", _ => Reply(_system.Provider.DefaultAddress.ToString(), new { Address = _system.Provider.DefaultAddress.ToString() }));
    }

    private void Hierarchy(int depth, string? start)
    {
        var paths = new List<string>();
        foreach (var root in Find(start ?? "/"))
            Walk(root, depth, paths);
        var truncated = paths.Count == MaxRows;
        var note = truncated ? $"(truncated at {MaxRows} rows; narrow it with -s or -d)" : null;
        Sender.Tell(CommandResponse.Rows(paths, note, new { Actors = paths, Truncated = truncated }));
    }

    private void Alive()
    {
        var counts = new Dictionary<Type, int>();
        var pending = new Stack<IActorRef>([_system.SystemGuardian, _system.Guardian]);
        while (pending.TryPop(out var actor))
        {
            // Skip an actor that has stopped during the walk, whose Props are gone.
            if (actor is not ActorRefWithCell { Underlying: { IsTerminated: false, Props.Type: { } type } } cell)
                continue;
            counts[type] = counts.GetValueOrDefault(type) + 1;
            foreach (var child in cell.Children)
                pending.Push(child);
        }

        var types = counts.Select(each => new { each.Key.Name, Type = each.Key.ToString(), Count = each.Value })
            .OrderByDescending(each => each.Count).ThenBy(each => each.Type, StringComparer.Ordinal).ToList();
        Reply(string.Join('\n', types.Select(each => $"{each.Name} | {each.Type} | {each.Count}")), new { Types = types });
    }

    private static void Walk(IActorRef actor, int depth, List<string> paths)
    {
        if (paths.Count == MaxRows)
            return;
        paths.Add(actor.Path.ToStringWithoutAddress());
        if (depth == 0 || actor is not ActorRefWithCell cell)
            return;
        foreach (var child in cell.Children.OrderBy(c => c.Path.Name, StringComparer.Ordinal))
            Walk(child, depth - 1, paths);
    }

    /// <summary>The actor at a path. The root stands for both guardians.</summary>
    private IReadOnlyList<IActorRef> Find(string start)
    {
        var path = start;
        if (ActorPath.TryParse(start, out var absolute))
        {
            if (absolute.Address.HasGlobalScope && !absolute.Address.Equals(_system.Provider.DefaultAddress))
                throw new CommandRefusedException($"'{absolute.Address}' is another node. Connect to it, or query all nodes with --all");
            path = absolute.ToStringWithoutAddress();
        }

        var elements = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        if (elements.Length == 0)
            return [_system.SystemGuardian, _system.Guardian];

        var actor = elements switch
        {
            ["user", .. var below] => Descend(_system.Guardian, below),
            ["system", .. var below] => Descend(_system.SystemGuardian, below),
            _ => throw new CommandRefusedException($"the start path '{start}' must begin with /user or /system"),
        };
        return [actor ?? throw new CommandRefusedException($"there is no actor '{start}' on this node")];
    }

    private static IActorRef? Descend(IActorRef root, string[] names)
    {
        IActorRef? actor = root;
        foreach (var name in names)
            actor = (actor as ActorRefWithCell)?.Children.FirstOrDefault(c => string.Equals(c.Path.Name, name, StringComparison.Ordinal));
        return actor;
    }
}
