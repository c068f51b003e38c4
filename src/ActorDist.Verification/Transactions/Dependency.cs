using System.Runtime.InteropServices;

namespace ActorDist.Verification.Transactions;

/// <summary>How one transaction depends on another (Adya 1999, section 3.1), as bits of an edge.</summary>
internal static class Dependency
{
    public const int WriteWrite = 1;
    public const int WriteRead = 2;
    public const int ReadWrite = 4;
    public const int Process = 8;
    public const int RealTime = 16;

    /// <summary>The dependencies along which written data flows.</summary>
    public const int Flow = WriteWrite | WriteRead;

    /// <summary>All data dependencies, without process and real-time order.</summary>
    public const int All = Flow | ReadWrite;

    /// <summary>Picks the kind with the lowest bit to explain an edge that has several.</summary>
    public static int Weakest(int kinds) => kinds & -kinds;

    /// <summary>The evidence for a dependency between two transactions.</summary>
    /// <param name="Key">The object.</param>
    /// <param name="Before">The value that the first wrote, for a write-write dependency.</param>
    /// <param name="After">The value that the second wrote or read.</param>
    /// <param name="Observer">A transaction whose read reveals the dependency, if any.</param>
    [StructLayout(LayoutKind.Auto)]
    internal readonly record struct Evidence(string Key, long? Before, long? After, int? Observer);
}
