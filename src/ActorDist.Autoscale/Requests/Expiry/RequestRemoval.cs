using System.Buffers.Binary;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Core.StateMachines;

namespace ActorDist.Autoscale.Requests.Expiry;

/// <summary>The command that removes a request's effect or target if its register still has the given version.</summary>
internal static class RequestRemoval
{
    private const byte Operation = 2;

    public static byte[] At(long version)
    {
        byte[] command = [EffectCommand.Format, Operation, .. new byte[sizeof(long)]];
        BinaryPrimitives.WriteInt64LittleEndian(command.AsSpan(EffectCommand.HeadBytes), version);
        return command;
    }

    public static bool Is(ReadOnlySpan<byte> body) => body is [EffectCommand.Format, Operation, .. { Length: sizeof(long) }];

    public static Transition Apply(in Snapshot current, ReadOnlySpan<byte> body) =>
        current.Exists && current.Version == BinaryPrimitives.ReadInt64LittleEndian(body[EffectCommand.HeadBytes..])
            ? Transition.Deleted(default)
            : Transition.Unchanged(default);
}
