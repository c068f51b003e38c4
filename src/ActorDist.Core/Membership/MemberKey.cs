namespace ActorDist.Core.Membership;

/// <summary>One incarnation of a member. A restart at the same address gives a different key.</summary>
/// <param name="Address">The address that peers reach it at.</param>
/// <param name="Uid">Drawn anew at each start.</param>
internal readonly record struct MemberKey(string Address, long Uid)
{
    /// <inheritdoc />
    public override string ToString() => $"{Address}#{Uid}";
}
