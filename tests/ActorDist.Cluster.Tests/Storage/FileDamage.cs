namespace ActorDist.Cluster.Tests.Storage;

/// <summary>Changes a byte of a file.</summary>
internal static class FileDamage
{
    /// <summary>Flips some bits of one byte. A second call restores the byte.</summary>
    public static void Flip(string path, int offset) => Change(path, offset, value => (byte)(value ^ 0x41));

    public static void Change(string path, int offset, Func<byte, byte> change)
    {
        var bytes = File.ReadAllBytes(path);
        bytes[offset] = change(bytes[offset]);
        File.WriteAllBytes(path, bytes);
    }
}
