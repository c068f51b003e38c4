using System.Runtime.Versioning;
using ActorDist.Cluster.Hosting;
using ActorDist.Cluster.Storage;
using Xunit;

namespace ActorDist.Cluster.Tests.Storage;

[UnsupportedOSPlatform("windows")]
public sealed class PrivateDataSpec : IDisposable
{
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
    private const UnixFileMode Open = Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead | UnixFileMode.OtherExecute;

    private readonly TemporaryDirectory _folder = new();

    public PrivateDataSpec() => Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no file modes.");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_new_data_directory_is_private_and_an_old_one_becomes_so()
    {
        Start();
        Assert.Equal([Private, Private], ModesOf("data", "data/storage"));

        string[] folders = ["data", "data/storage", "data/log", "data/backups"];
        foreach (var folder in folders)
            Directory.CreateDirectory(_folder[folder]).UnixFileMode = Open;
        Start();

        Assert.All(ModesOf(folders), mode => Assert.Equal(Private, mode));
    }

    [Theory]
    [InlineData("data/website", Open)]
    [InlineData("data", Open | UnixFileMode.StickyBit)]
    public void A_folder_with_other_purposes_keeps_its_mode_and_only_the_storage_is_private(string existing, UnixFileMode mode)
    {
        Directory.CreateDirectory(_folder[existing]).UnixFileMode = mode;
        File.SetUnixFileMode(_folder["data"], mode);

        Start();

        Assert.Equal([mode, mode, Private], ModesOf("data", existing, "data/storage"));
    }

    private void Start()
    {
        using var node = NodeFolder.Open(_folder["data"], "n1");
        node.OpenStorage(new NodeStorageOptions());
    }

    private UnixFileMode[] ModesOf(params string[] folders) => Array.ConvertAll(folders, folder => File.GetUnixFileMode(_folder[folder]));
}
