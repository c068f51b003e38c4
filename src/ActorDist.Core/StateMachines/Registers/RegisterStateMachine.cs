using System.Buffers.Text;
using System.Globalization;

namespace ActorDist.Core.StateMachines.Registers;

/// <summary>Kind <c>register</c>: bytes with get, put, compare-and-swap, increment, append and delete.</summary>
internal sealed class RegisterStateMachine : IStateMachine
{
    /// <summary>The key prefix: <c>register/name</c>.</summary>
    public const string KindName = "register";

    private const int MaxIntegerLength = 20;
    private static readonly byte[] Done = Encode(RegisterStatus.Ok);
    private static readonly byte[] NotFound = Encode(RegisterStatus.NotFound);
    private static readonly byte[] VersionMismatch = Encode(RegisterStatus.VersionMismatch);
    private static readonly byte[] ValueMismatch = Encode(RegisterStatus.ValueMismatch);
    private static readonly byte[] NotANumber = Encode(RegisterStatus.NotANumber);
    private static readonly byte[] Overflow = Encode(RegisterStatus.Overflow);
    private static readonly byte[] TooLarge = Encode(RegisterStatus.TooLarge);

    /// <inheritdoc/>
    public string Kind => KindName;

    /// <inheritdoc/>
    public bool SharesProposer => true;

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body) => DecodedCommand.Read(body).Operation == RegisterOperation.Get;

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        var command = DecodedCommand.Read(body.Span);

        // A tombstone keeps its version, but clients see every absent register as version 0.
        var visibleVersion = current.Exists ? current.Version : 0;
        if (command.IfVersion is { } required && required != visibleVersion)
            return Transition.Unchanged(VersionMismatch);

        return command.Operation switch
        {
            RegisterOperation.Get => Get(current),
            RegisterOperation.Put => Transition.Changed(body[command.Value], Done),
            RegisterOperation.CompareAndSwap => CompareAndSwap(current, body[command.Expected].Span, body[command.Value]),
            RegisterOperation.Increment => Increment(current, command.Delta),
            RegisterOperation.Append => Append(current, body[command.Value]),
            _ => Delete(current),
        };
    }

    private static Transition Get(in Snapshot current)
    {
        if (!current.Exists)
            return Transition.Unchanged(NotFound);
        return Transition.Unchanged(new RegisterReply(RegisterStatus.Ok, current.Content, 0).Encode());
    }

    private static Transition Delete(in Snapshot current) => current.Exists ? Transition.Deleted(Done) : Transition.Unchanged(NotFound);

    private static Transition CompareAndSwap(in Snapshot current, ReadOnlySpan<byte> expected, ReadOnlyMemory<byte> value)
    {
        if (!current.Exists)
            return Transition.Unchanged(NotFound);
        if (!current.Content.Span.SequenceEqual(expected))
            return Transition.Unchanged(ValueMismatch);
        return Transition.Changed(value, Done);
    }

    private static Transition Increment(in Snapshot current, long delta)
    {
        var number = 0L;
        if (current.Exists && !TryParseInteger(current.Content.Span, out number))
            return Transition.Unchanged(NotANumber);

        var overflows = delta > 0 ? number > long.MaxValue - delta : number < long.MinValue - delta;
        if (overflows)
            return Transition.Unchanged(Overflow);

        number += delta;
        Span<byte> text = stackalloc byte[MaxIntegerLength];
        number.TryFormat(text, out var length, default, CultureInfo.InvariantCulture);
        return Transition.Changed(text[..length].ToArray(), new RegisterReply(RegisterStatus.Ok, default, number).Encode());
    }

    private static Transition Append(in Snapshot current, ReadOnlyMemory<byte> value)
    {
        var length = current.Content.Length + value.Length;
        if (length > RegisterState.MaxContentBytes)
            return Transition.Unchanged(TooLarge);
        var content = new byte[length];
        current.Content.CopyTo(content);
        value.CopyTo(content.AsMemory(current.Content.Length));
        return Transition.Changed(content, new RegisterReply(RegisterStatus.Ok, default, length).Encode());
    }

    private static bool TryParseInteger(ReadOnlySpan<byte> text, out long number) =>
        Utf8Parser.TryParse(text, out number, out var parsedBytes) && parsedBytes == text.Length;

    private static byte[] Encode(RegisterStatus status) => new RegisterReply(status, default, 0).Encode();
}
