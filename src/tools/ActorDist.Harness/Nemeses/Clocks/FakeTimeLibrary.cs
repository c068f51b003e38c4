using System.Runtime.InteropServices;

namespace ActorDist.Harness.Nemeses.Clocks;

/// <summary>libfaketime as Debian installs it: the variant for programs with threads.</summary>
internal static class FakeTimeLibrary
{
    private const string Name = "faketime/libfaketimeMT.so.1";

    /// <summary>Returns the library's path, or null if it is not installed.</summary>
    public static string? Find(Machine machine) =>
        new[] { $"/usr/lib/{Triplet}/{Name}", $"/usr/lib/{Name}", $"/usr/lib64/{Name}" }.FirstOrDefault(machine.Exists);

    private static string Triplet => RuntimeInformation.OSArchitecture == Architecture.Arm64 ? "aarch64-linux-gnu" : "x86_64-linux-gnu";
}
