using ActorDist.Autoscale.Groups;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Tenants;

/// <summary>A command on a tenant's list of groups.</summary>
internal abstract record TenantCommand
{
    private const byte Format = 1;

    private TenantCommand()
    {
    }

    private enum Operation : byte
    {
        Get,
        Add,
        Remove,
        Touch,
    }

    /// <summary>Encodes the command.</summary>
    public byte[] Encode() => GroupWire.Encode(this, static (TenantCommand command, ref SpanWriter writer) =>
    {
        writer.Byte(Format);
        switch (command)
        {
            case Add add:
                writer.Byte((byte)Operation.Add);
                writer.Stamp(add.Stamp);
                writer.Id(add.GroupId);
                break;
            case Remove remove:
                writer.Byte((byte)Operation.Remove);
                writer.Id(remove.GroupId);
                break;
            case Touch:
                writer.Byte((byte)Operation.Touch);
                break;
            default:
                writer.Byte((byte)Operation.Get);
                break;
        }
    });

    /// <summary>Decodes a command.</summary>
    /// <exception cref="FormatException">The data is malformed.</exception>
    public static TenantCommand Decode(ReadOnlySpan<byte> encoded)
    {
        var reader = new SpanReader(encoded);
        var format = reader.Byte("command format");
        if (format != Format)
            throw new FormatException($"command format {format} is not known; this node reads format {Format}");
        TenantCommand command = reader.OneOf("operation", Operation.Touch) switch
        {
            Operation.Add => new Add(reader.Stamp(encoded), reader.Id(encoded, "group")),
            Operation.Remove => new Remove(reader.Id(encoded, "group")),
            Operation.Touch => new Touch(),
            _ => new Get(),
        };
        reader.End("command");
        return command;
    }

    /// <summary>Reads the list. The reply is the encoded tenant state.</summary>
    public sealed record Get : TenantCommand;

    /// <summary>Adds a group before it is created. A retry with the same key returns the original group ID.</summary>
    public sealed record Add(CommandStamp Stamp, Guid GroupId) : TenantCommand;

    /// <summary>Removes a group that no longer exists.</summary>
    public sealed record Remove(Guid GroupId) : TenantCommand;

    /// <summary>Raises the version, so that every node rebuilds its index of the group names.</summary>
    internal sealed record Touch : TenantCommand;
}
