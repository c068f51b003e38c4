namespace ActorDist.Pbm.Tests;

/// <summary>A temporary file, deleted on disposal.</summary>
internal sealed class ScratchFile : IDisposable
{
    public ScratchFile(byte[] content) => File.WriteAllBytes(Path, content);

    public string Path { get; } = System.IO.Path.GetTempFileName();

    public void Dispose() => File.Delete(Path);
}
