namespace ActorDist.Autoscale.Requests.Records;

/// <summary>
/// Says that a scale command may have used a request ID as its idempotency key. It is stored in the layout of a
/// <see cref="RequestTarget"/>, with a group that cannot exist.
/// </summary>
internal sealed record KeyMarker
{
    private const string Group = "idempotency-key";

    private readonly ScalingEffect _command;

    private KeyMarker(ScalingEffect command, long atMs)
    {
        _command = command;
        AtMs = atMs;
    }

    /// <inheritdoc cref="RequestTarget.AtMs"/>
    public long AtMs { get; init; }

    public string Id => _command.RequestId;

    /// <summary>The tenant of the command's group.</summary>
    public string Tenant => _command.GroupId.Split('/')[0];

    /// <summary>Creates the marker of a command, whose group is given as <c>TENANT/ID</c>.</summary>
    public static KeyMarker Of(ScalingEffect command, long nowMs) =>
        new(command with { GroupId = $"{command.GroupId} (by Idempotency-Key)" }, nowMs);

    /// <summary>The marker that a decoded target stands for, or null if it is a real target.</summary>
    public static KeyMarker? In(RequestTarget stored) => stored.Group is Group ? new KeyMarker(stored.Effect, stored.AtMs) : null;

    public byte[] Encode() => new RequestTarget(_command, Group, AtMs).Encode();
}
