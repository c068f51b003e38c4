using System.Runtime.CompilerServices;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Scheduling;

/// <summary>Derives random numbers, GUIDs and identity hash codes from the seed.</summary>
internal static unsafe class EntropyHooks
{
    // The 64-bit object header, from the runtime's syncblk.h.
    private const int HeaderBeforeFirstField = 12;
    private const int UsedBits = 0x1FFFFFFF;
    private const int HoldsHashCode = 0x0C000000;
    private const int HashCodeMask = 0x03FFFFFF;

    private static long LastStep;
    private static SplitMix? Bytes;
    private static SplitMix? HashCodes;

    public static ulong Seed { get; set; }

    [Hook("Interop::GetRandomBytes")]
    [Hook("Interop::GetCryptographicallySecureRandomBytes")]
    [Hook("System.Security.Cryptography.RandomNumberGeneratorImplementation::GetBytes(Byte*,Int32)", "System.Security.Cryptography")]
    public static void Fill(byte* buffer, int length)
    {
        Reseed();
        for (var i = 0; i < length; i++)
            buffer[i] = (byte)Bytes!.Next();
    }

    /// <summary>Stores a hash code in an empty object header, where the runtime then finds it.</summary>
    [Hook("System.Runtime.CompilerServices.RuntimeHelpers::GetHashCode(Object)", Before = true)]
    public static void AssignHashCode(object? instance)
    {
        if (instance is null)
            return;
        fixed (byte* firstField = &Unsafe.As<StrongBox<byte>>(instance).Value)
        {
            var header = (int*)(firstField - HeaderBeforeFirstField);
            var old = *header;
            if ((old & UsedBits) != 0)
                return;
            Reseed();
            Interlocked.CompareExchange(ref *header, old | HoldsHashCode | (int)(1 + (HashCodes!.Next() % HashCodeMask)), old);
        }
    }

    /// <summary>The real value varies between runs, and programs report it to each other.</summary>
    [Hook("System.Environment::get_WorkingSet")]
    public static long WorkingSet() => 100 << 20;

    /// <summary>Each step has its own streams, so a cache that is refilled after a garbage collection affects no later step.</summary>
    private static void Reseed()
    {
        if (LastStep == Scheduler.Steps)
            return;
        LastStep = Scheduler.Steps;
        Bytes = new SplitMix(Seed + (ulong)LastStep);
        HashCodes = new SplitMix(Bytes.Next());
    }
}
