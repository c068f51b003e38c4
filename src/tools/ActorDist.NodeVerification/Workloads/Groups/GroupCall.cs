namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>An operation with the claims of all its attempts. It takes effect at most once, however often it was sent.</summary>
internal sealed class GroupCall(string id, GroupOperation operation, params IReadOnlyList<GroupAttempt> attempts)
{
    public GroupOperation Operation => operation;

    public double Call { get; } = attempts.Min(each => each.Call);

    /// <summary>When a client first learned the decision, or infinity.</summary>
    public double End { get; } = attempts.Min(each => each.Answer is null ? double.PositiveInfinity : each.Return);

    /// <summary>The decisions that fit every reply.</summary>
    public Decisions Answer { get; } = attempts.Aggregate(Decisions.Any, (all, each) => all & (each.Answer ?? Decisions.Any));

    public bool IsSettled => double.IsFinite(End);

    public bool MayApply => Answer.HasFlag(Decisions.Done) && !attempts.All(each => each.DeniesEffect);

    /// <summary>The earliest time of the decision. A denial does not bound a rejection, which stays absent for ever.</summary>
    public double NotBefore => IsSettled && !Decisions.Executed.HasFlag(Answer)
        ? Call
        : attempts.Max(each => each.DeniesEffect ? each.Call : Call);

    public string? Contradiction =>
        Answer == Decisions.None
            ? $"no decision fits all replies to {this}: {string.Join("; ", attempts.Select(each => each.Answer).OfType<Decisions>())}"
        : NotBefore > End ? $"{this} was executed by {End:0.000} s, but a node denied that after {NotBefore:0.000} s"
        : null;

    public override string ToString() => $"{id} ({operation}, sent at {Call:0.000} s)";
}
