using static ActorDist.NodeVerification.Workloads.Groups.GroupOperation;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>
/// Compares the cloud's ledger with a group's history. An owner may act on an old size, but not on one from before the group last
/// said that it had converged. Most rules therefore apply to the periods between two such reads.
/// </summary>
internal sealed class ServerAudit(IReadOnlyList<GroupCall> calls, CloudFacts cloud)
{
    public static readonly string[] Rules =
        ["active", "capacity", "surplus", "order", "protection", "removal", "draining", "launch", "pause"];

    private const double Rounding = GroupModel.Rounding;

    private readonly IReadOnlyList<ServerLife> _servers = cloud.Servers;

    /// <summary>The numbers of serving servers that the group may know of during a call. Without an owner, it uses its size.</summary>
    public IEnumerable<int> Serving(GroupCall call, int size)
    {
        var before = All<Read>().Where(each => each.Call.End < call.Call).SelectMany(each => each.Operation.Active);
        var after = All<Read>().Where(each => each.Call.Call > call.End).SelectMany(each => each.Operation.Active);
        var least = before.Intersect(after, StringComparer.Ordinal).Count();
        var most = _servers.Count(each => each.MayServe(call.Call, call.End));
        return Enumerable.Range(least, Math.Max(most - least, 0) + 1).Concat(cloud.Owned + Rounding < call.Call ? [] : [size]);
    }

    /// <summary>Returns every comparison that was made. <paramref name="sizes"/> bounds the desired size between two times.</summary>
    public IEnumerable<Comparison> Run(Func<double, double, (int Least, int Most)> sizes)
    {
        var converged = All<Read>().Where(each => each.Operation.IsConverged).OrderBy(each => each.Call.Call).ToList();
        var reads = converged.ConvertAll(each => each.Call);
        var creation = new GroupCall("creation", new Read(0), new GroupAttempt(0, 0, Decisions.Done));
        return
        [
            .. All<Read>().SelectMany(each => each.Operation.Active, (each, id) => new Comparison(
                "active",
                each.Call.End,
                _servers.Any(server => server.Is(id) && server.MayServe(each.Call.Call, each.Call.End)),
                $"the group reports {id} as active, but it does not serve")),
            .. _servers.Where(server => double.IsFinite(server.Attached) && double.IsFinite(server.Left)).SelectMany(Departure),
            .. calls.SelectMany(Purge),
            .. converged.SelectMany(each => Converged(each.Operation, each.Call)),
            .. reads.Prepend(creation).Zip(reads)
                .SelectMany(each => Period(each.First, each.Second, sizes(each.First.Call, each.Second.End))),
        ];
    }

    /// <summary>Whether the history allows a server's protection to have this value at a time.</summary>
    public bool AllowsProtection(string id, bool isProtected, double at) =>
        _servers.Any(server => server.Is(id) && Protections(server, at, at).Contains(isProtected));

    /// <summary>A request to delete a server is rejected if, and only if, the server is protected.</summary>
    private IEnumerable<Comparison> Purge(GroupCall call)
    {
        if (call is not { Operation: Remove { Purge: true } remove, Answer: Decisions.Done or Decisions.Protected })
            yield break;
        var isRejected = call.Answer is Decisions.Protected;
        var isRight = _servers.Any(server => server.Is(remove.Server) && Protections(server, call.Call, call.End).Contains(isRejected));
        yield return new("protection", call.End, isRight, $"the protection of {remove.Server} contradicts '{call.Answer}' for {call}");
    }

    private IEnumerable<Comparison> Departure(ServerLife server)
    {
        var (id, at, removals) = (server.Id, server.Left, Removals(server).ToList());
        yield return new("removal", at, removals.Count(each => each.Call.IsSettled) <= 1, $"two removals of {id} succeeded");
        if (removals.Count == 0)
            yield return new("protection", at, Protections(server, at, at).Contains(false), $"scale-in took the protected {id}");
        if (double.IsFinite(server.Disowned))
        {
            yield return new("removal", at, removals.Exists(each => !each.Operation.Purge), $"{id} was disowned without a request");
            yield break;
        }

        yield return new("draining", at, server.Detached <= server.Deleted, $"{id} was deleted while the load balancer used it");
        if (!cloud.Drains)
            yield break;
        var isCutOff = server.Detached < server.Draining + CloudFacts.DrainingSeconds - 1 && cloud.Connections.Any(
            open => server.Is(open.Server) && open.From < server.Draining - Rounding && server.Detached < open.To - Rounding);
        yield return new("draining", at, server.Draining <= server.Detached && !isCutOff, $"{id} was detached before it had drained");
    }

    private IEnumerable<Comparison> Converged(Read read, GroupCall call)
    {
        var (from, to) = (call.Call, call.End);
        var serving = _servers.Where(each => each.ServesThroughout(from, to)).ToList();
        var most = _servers.Count(each => each.MayServe(from, to));
        var isSurplus = serving.Count > read.Size && !serving.TrueForAll(each => Protections(each, from, to).Contains(true));
        yield return new("capacity", to, most >= read.Size, $"the group has converged to {read.Size}, but only {most} servers serve");
        yield return new("surplus", to, !isSurplus, $"the group has converged to {read.Size}, but {serving.Count} servers serve");
        foreach (var earlier in calls.Where(each => each.End < from))
        {
            var id = earlier.Operation switch { Remove remove => remove.Server, Protect protect => protect.Server, _ => "" };
            var server = _servers.FirstOrDefault(each => each.Is(id));
            var gone = (earlier.Operation, earlier.Answer) switch
            {
                (Remove remove, Decisions.Done) => remove.Purge ? server?.Deleted : server?.Disowned,
                (_, Decisions.NoServer) => server?.Gone,
                _ => null,
            };
            if (gone is not null)
                yield return new("removal", to, gone <= to + Rounding, $"the cloud does not bear out '{earlier.Answer}' for {earlier}");
        }

        if (!read.IsPaused)
            yield break;
        var resumed = All<Pause>().Where(each => !each.Operation.IsPaused && each.Call.End >= from).Min(each => (double?)each.Call.Call);
        var isIdle = !_servers.Any(each => IsPausedAt(each.Created) || IsPausedAt(Math.Min(each.Draining, each.Detached)));
        yield return new("pause", to, isIdle, "the servers of a paused group changed");

        bool IsPausedAt(double at) => at > to + Rounding && at < (resumed ?? double.MaxValue) - Rounding;
    }

    private IEnumerable<Comparison> Period(GroupCall first, GroupCall last, (int Least, int Most) size)
    {
        var (from, to) = (first.Call, last.End);
        foreach (var server in _servers.Where(each => IsInside(each.Created)))
        {
            var at = server.Created;
            // The replacement of a server that drains does not wait for it.
            var counted = _servers.Where(each => each.Created <= at && each.Gone > at && each.Draining > to + Rounding).ToList();
            var count = counted.Count;
            yield return new("surplus", at, count <= size.Most, $"{server.Id} makes {count} servers, but the size was at most {size.Most}")
            {
                Exemption = counted.Count(each => !IsStray(each, at)) <= size.Most ? Exemption.StrayServer : null,
            };
            var ports = Values(All<Launch>().Select(each => (each.Operation.Port, each.Call)), CloudFacts.FirstPort, from, at);
            if (server.Port is { } port)
                yield return new("launch", at, ports.Contains(port), $"{server.Id} has the outdated launch configuration of port {port}");
        }

        foreach (var server in _servers.Where(each => IsInside(each.Left) && double.IsFinite(each.Attached) && !Removals(each).Any()))
        {
            var at = server.Left;
            // A removal can overtake a scale-in that counted on the removed server.
            var left = _servers.Count(each => each.Attached <= at && each.Left > (Removals(each).Any() ? from - Rounding : at));
            yield return new("capacity", at, left >= size.Least, $"without {server.Id}, {left} servers serve instead of {size.Least}");
            var spared = _servers.FirstOrDefault(each => each.ServesThroughout(from, to) && !Protections(each, from, to).Contains(true)
                && (cloud.IsNewestFirst ? each.Created > server.Created : each.Created < server.Created));
            yield return new("order", at, spared is null, $"scale-in took {server.Id} before {spared?.Id}");
        }

        bool IsInside(double at) => at > first.End + Rounding && at < last.Call - Rounding;
    }

    /// <summary>Whether a cloud fault hit the server, and no later read found the group converged with this server in service.</summary>
    private bool IsStray(ServerLife server, double at) => server.Faults.Any(fault => fault <= at + Rounding && !All<Read>().Any(each =>
        each.Operation.IsConverged && fault < each.Call.Call && each.Call.End < at && server.ServesThroughout(each.Call.Call, each.Call.End)));

    private IEnumerable<(T Operation, GroupCall Call)> All<T>()
        where T : GroupOperation =>
        calls.Where(call => call is { Operation: T { OnNeighbour: false }, MayApply: true }).Select(call => ((T)call.Operation, call));

    private IEnumerable<(Remove Operation, GroupCall Call)> Removals(ServerLife server) =>
        All<Remove>().Where(each => server.Is(each.Operation.Server) && each.Call.Call <= server.Left + Rounding);

    private List<bool> Protections(ServerLife server, double from, double to) => Values(
        All<Protect>().Where(each => server.Is(each.Operation.Server)).Select(each => (each.Operation.IsProtected, each.Call)),
        initial: false,
        from,
        to);

    /// <summary>The values that a setting may have had between two times.</summary>
    private static List<T> Values<T>(IEnumerable<(T Value, GroupCall Call)> writes, T initial, double from, double to)
    {
        var begun = writes.Where(each => each.Call.Call <= to + Rounding).ToList();
        var latest = begun.Where(each => each.Call.End < from).Max(each => (double?)each.Call.Call);
        return [.. begun.Where(each => each.Call.End >= (latest ?? 0)).Select(each => each.Value).Concat(latest is null ? [initial] : [])];
    }

    /// <summary>One application of a rule. <paramref name="Otherwise"/> describes the violation if it does not hold.</summary>
    public sealed record Comparison(string Rule, double At, bool Holds, string Otherwise)
    {
        /// <summary>The exemption that covers it if it does not hold.</summary>
        public Exemption? Exemption { get; init; }
    }
}
