using System.Security.Cryptography;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Backups.Palettes;
using ActorDist.Node.Tests.Commands;
using ActorDist.Node.Tests.Http;
using Xunit;

namespace ActorDist.Pbm.Tests;

[Slow]
public sealed class BackupTransferSpec : IAsyncLifetime
{
    private readonly TemporaryDirectory _files = new();
    private readonly TextBackups _backups = new();

    /// <summary>A bare name, whose copy goes to the working directory.</summary>
    private readonly string _name = $"{Guid.NewGuid():N}.backup";
    private PbmHost _node = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _node = await PbmHost.StartAsync(
        options: null, joined: false, new BackupPalette(_backups, new BackupFolder(_files["data"])));

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _files.Dispose();
        File.Delete(_name);
    }

    [Fact]
    public async Task A_file_of_many_parts_returns_unchanged_and_replaces_nothing()
    {
        var (file, content) = (_files["big.backup"], RandomNumberGenerator.GetBytes(1_200_001));
        await File.WriteAllBytesAsync(file, content, Cancel);
        await PbmAsync(0, "uploaded", "upload", "-f", file);
        await PbmAsync(1, "already exists", "upload", "-f", file);
        await PbmAsync(0, "downloaded", "download", "-f", file);
        await File.WriteAllTextAsync(file, "another backup", Cancel);
        await PbmAsync(1, "already exists", "download", "-f", file);
        Assert.Equal("another backup", await File.ReadAllTextAsync(file, Cancel));
        File.Delete(file);
        await PbmAsync(0, "\"bytes\":1200001", "download", $"--file={file}", "--json");

        Assert.Equal(content, await File.ReadAllBytesAsync(file, Cancel));
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
    }

    [Fact]
    public async Task A_new_backup_with_a_bare_name_is_also_copied_to_the_caller()
    {
        await PbmAsync(0, $"| copied to {Path.GetFullPath(_name)}", "create", "-f", _name);
        Directory.Delete(_files["data"], recursive: true);

        Assert.Equal("content", await File.ReadAllTextAsync(_name, Cancel));
        await PbmAsync(1, "no backup was started", "create", "-f", _name);
        Assert.False(Directory.Exists(_files["data"]));
    }

    [Fact]
    public async Task A_copy_inside_the_data_directory_of_the_node_is_no_success()
    {
        await _node.DisposeAsync();
        var folder = new BackupFolder(Environment.CurrentDirectory);
        _node = await PbmHost.StartAsync(options: null, joined: false, new BackupPalette(_backups, folder));

        await PbmAsync(1, "would be lost with it", "create", "-f", _name);

        Assert.False(File.Exists(_name));
        File.Delete(folder.PathOf(_name));
    }

    [Fact]
    public async Task A_partial_backup_fails_and_leaves_no_file_unless_it_is_accepted()
    {
        _backups.Missing = ["n3"];

        await PbmAsync(1, "--allow-partial", "create", "-f", _name);

        Assert.Empty(Directory.GetFiles(".", $"{_name}*"));
        await PbmAsync(0, "\"copy\":", "create", "--allow-partial", "-f", _name, "--json");
    }

    [Fact]
    public async Task An_interrupted_backup_does_not_report_success()
    {
        using var interrupt = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        _backups.Meanwhile = async cancellation =>
        {
            await interrupt.CancelAsync();
            await Task.Delay(Timeout.InfiniteTimeSpan, cancellation);
        };
        using var output = new StringWriter();

        var code = await PbmApp.RunAsync([_node.Address, "backup", "create", "-f", _files["monday"]], output, output, interrupt.Token);

        Assert.NotEqual(0, code);
        await Eventually.HoldsAsync(() => Directory.GetFiles(_files["."], "monday*").Length == 0);
    }

    [Fact]
    public async Task A_failed_transfer_leaves_no_file()
    {
        await PbmAsync(1, "cannot be read", "download", "-f", _files["absent"]);
        await PbmAsync(1, "absent", "upload", "-f", _files["absent"]);
        await PbmAsync(1, "exceeds", "upload", "-f", "long", "--size", "2", "--data", "AAAA");
        await PbmAsync(0, "", "upload", "-f", "interrupted", "--size", "9", "--data", "AAAA");

        await Eventually.HoldsAsync(() => Directory.GetFiles(_files["."], "*", SearchOption.AllDirectories).Length == 0);
    }

    [Fact]
    public async Task The_node_copies_only_within_its_backup_folder()
    {
        await File.WriteAllTextAsync(_files["other"], "text", Cancel);
        await PbmAsync(1, "is a path", "download", "-f", _files["other"], "--offset", "0");
        await PbmAsync(1, "is a path", "upload", "-f", "../new", "--size", "3", "--data", "AAAA");
    }

    private async Task PbmAsync(int code, string text, params string[] words)
    {
        using var output = new StringWriter();
        Assert.True(await PbmApp.RunAsync([_node.Address, "backup", .. words], output, output, Cancel) == code, $"{output}");
        Assert.Contains(text, $"{output}", StringComparison.Ordinal);
    }
}
