namespace ActorDist.Bench.Registers;

/// <summary>Three durable members that store registers.</summary>
internal interface ISystemUnderTest : IMeasuredSystem
{
    /// <summary>Its members, once started.</summary>
    IReadOnlyList<ISystemMember> Members { get; }

    /// <summary>The connections that closed-loop clients use round-robin.</summary>
    IReadOnlyList<IRegisterEndpoint> Endpoints { get; }
}
