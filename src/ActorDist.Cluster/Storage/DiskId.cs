using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;

namespace ActorDist.Cluster.Storage;

/// <summary>
/// The identity of a data directory: 128 random bits, generated at creation. A wiped node gets a new ID, so peers do not assume that it
/// still has its earlier promises.
/// </summary>
/// <param name="Value">The bits; written as 32 lower-case hexadecimal digits.</param>
internal readonly record struct DiskId(UInt128 Value)
{
    /// <summary>Generates a random ID.</summary>
    public static DiskId Create()
    {
        Span<byte> bits = stackalloc byte[16];
        RandomNumberGenerator.Fill(bits);
        return new DiskId(BinaryPrimitives.ReadUInt128BigEndian(bits));
    }

    /// <summary>Parses 32 hexadecimal digits.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out DiskId id)
    {
        var parsed = UInt128.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var value);
        id = new DiskId(value);
        return parsed && text!.Length == 32;
    }

    /// <summary>The 32 hexadecimal digits.</summary>
    public override string ToString() => Value.ToString("x32", CultureInfo.InvariantCulture);
}
