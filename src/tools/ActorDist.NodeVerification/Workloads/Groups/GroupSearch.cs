using System.Numerics;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>
/// Checks that a history is linearizable. Unlike a search for one valid order, it follows all of them at once, because
/// <see cref="ServerAudit"/> needs every size that the group may have had.
/// </summary>
internal sealed class GroupSearch(GroupModel model, IReadOnlyList<GroupCall> calls)
{
    private const int MostStates = 100_000;

    private readonly List<(double From, double To, int Least, int Most)> _sizes = [];

    /// <summary>Whether there were too many possible states to reach a verdict.</summary>
    public bool GaveUp { get; private set; }

    /// <summary>Bounds on the desired size during a time that the search has covered.</summary>
    public (int Least, int Most) Sizes(double from, double to)
    {
        var during = _sizes.FindAll(each => each.To >= from && each.From <= to);
        return (during.Min(each => each.Least), during.Max(each => each.Most));
    }

    /// <summary>Returns the first answer that no order explains, or null.</summary>
    public (double At, string Problem)? Run(ModelGroup group, ModelGroup neighbour)
    {
        if (calls.FirstOrDefault(call => call.Contradiction is not null) is { } wrong)
            return (Math.Max(wrong.End, wrong.NotBefore), wrong.Contradiction!);
        var (states, last) = (new HashSet<State> { new(group, neighbour, 0) }, double.NegativeInfinity);
        var left = calls.Where(call => call.IsSettled || call.MayApply).OrderBy(call => call.End)
            .Select((call, index) => (Call: call, Bit: BigInteger.One << index)).ToList();
        for (; left is [({ IsSettled: true } call, var bit), ..]; left.RemoveAt(0))
        {
            Explore(states, left.FindAll(each => each.Call.NotBefore <= call.End), call.End);
            if (GaveUp)
                return null;
            _sizes.Add((last, last = call.End, states.Min(each => each.Group.Size), states.Max(each => each.Group.Size)));
            if (states.All(each => (each.Decided & bit).IsZero))
            {
                var known = states.Select(each => $"{each.Group} beside {each.Neighbour}").Distinct(StringComparer.Ordinal).Take(4);
                return (call.End, $"the answer '{call.Answer}' to {call} fits no possible state: {string.Join("; or ", known)}");
            }

            states.RemoveWhere(each => (each.Decided & bit).IsZero);
        }

        return null;
    }

    /// <summary>Adds the states that the open calls and the due schedules lead to, in any order.</summary>
    private void Explore(HashSet<State> states, List<(GroupCall Call, BigInteger Bit)> open, double now)
    {
        for (var queue = new Queue<State>(states); !GaveUp && queue.TryDequeue(out var state); GaveUp = states.Count > MostStates)
        {
            var successors = open.Where(each => (state.Decided & each.Bit).IsZero)
                .SelectMany(each => Decide(state with { Decided = state.Decided | each.Bit }, each.Call, now))
                .Concat(model.Fire(state.Group, now).Select(group => state with { Group = group }));
            foreach (var next in successors.Where(states.Add))
                queue.Enqueue(next);
        }
    }

    private IEnumerable<State> Decide(State state, GroupCall call, double now)
    {
        var onNeighbour = call.Operation.OnNeighbour;
        if (call.Operation is GroupOperation.Scale { Name: { } name })
        {
            onNeighbour = name.Equals(state.Neighbour.Settings.Name, StringComparison.Ordinal);
            if (!onNeighbour && !name.Equals(state.Group.Settings.Name, StringComparison.Ordinal))
                return Fits(Decisions.NoGroup) ? [state] : [];
        }

        return model.Apply(onNeighbour ? state.Neighbour : state.Group, call, now).Where(result => Fits(result.Decision))
            .Select(result => onNeighbour ? state with { Neighbour = result.Group } : state with { Group = result.Group });

        // To reject an unsettled call is the same as never to decide it.
        bool Fits(Decisions decision) => (decision & (call.IsSettled ? call.Answer : Decisions.Done)) != Decisions.None;
    }

    /// <summary><paramref name="Decided"/> has one bit for each call.</summary>
    private sealed record State(ModelGroup Group, ModelGroup Neighbour, BigInteger Decided);
}
