using System.Runtime.InteropServices;
using ActorDist.Verification.Models;

namespace ActorDist.Verification.Transactions;

/// <summary>One step of a transaction.</summary>
/// <param name="Function">Read, write or append.</param>
/// <param name="Key">The target object.</param>
/// <param name="Value">The value written, appended or read from a register. Null if absent or unknown.</param>
/// <param name="List">The result of a list read. Null for other steps or if unknown.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct MicroOperation(MicroFunction Function, string Key, long? Value, ValueSequence? List)
{
    /// <summary>The version of the register that was read or written, as the reply gave it; null if it gave none.</summary>
    public long? Version { get; init; }

    /// <summary>A read whose result is not known yet.</summary>
    public static MicroOperation Read(string key) => new(MicroFunction.Read, key, null, null);

    /// <summary>A read of a register that found a value, or null for nothing.</summary>
    public static MicroOperation Read(string key, long? value) => new(MicroFunction.Read, key, value, null);

    /// <summary>A read of a register that found a value at a version; a register that was never written holds nothing at version 0.</summary>
    public static MicroOperation Read(string key, long? value, long version) => new(MicroFunction.Read, key, value, null) { Version = version };

    /// <summary>A read of a list. An absent list reads as empty.</summary>
    public static MicroOperation Read(string key, ValueSequence list) => new(MicroFunction.Read, key, null, list);

    /// <summary>A write of a register.</summary>
    public static MicroOperation Write(string key, long value) => new(MicroFunction.Write, key, value, null);

    /// <summary>A write of a register that gave it a version.</summary>
    public static MicroOperation Write(string key, long value, long version) => new(MicroFunction.Write, key, value, null) { Version = version };

    /// <summary>An append to a list.</summary>
    public static MicroOperation Append(string key, long value) => new(MicroFunction.Append, key, value, null);

    /// <inheritdoc/>
    public override string ToString() => Function switch
    {
        MicroFunction.Read => $"read {Key}{(List is { } list ? $" = {list}" : Value is { } value ? $" = {value}" : "")}{AtVersion}",
        MicroFunction.Write => $"write {Key} {Value}{AtVersion}",
        _ => $"append {Key} {Value}",
    };

    private string AtVersion => Version is { } version ? $" at version {version}" : "";
}

/// <summary>What a step of a transaction does.</summary>
public enum MicroFunction
{
    /// <summary>Reads a register or a list.</summary>
    Read,

    /// <summary>Replaces the value of a register.</summary>
    Write,

    /// <summary>Appends to a list.</summary>
    Append,
}
