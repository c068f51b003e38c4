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
    private long _freeBytes = long.MaxValue;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _node = await PbmHost.StartAsync(
        options: null,
        joined: false,
        new BackupPalette(_backups, new BackupFolder(_files["data"]) { KeepFree = 1000, FreeBytesOf = _ => _freeBytes }));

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
    public async Task The_node_loses_its_file_after_the_copy_and_borrows_it_for_a_check()
    {
        await PbmAsync(0, "deleted on the node", "create", "-f", _name);
        await PbmAsync(0, "no backups", "list");

        await PbmAsync(0, "good", "check", "-f", _name);

        await PbmAsync(0, "no backups", "list");
        Assert.Equal("content", await File.ReadAllTextAsync(_name, Cancel));
    }

    [Theory]
    [InlineData("check", "cont")]
    [InlineData("check", "contend")]
    [InlineData("restore", "contend")]
    public async Task The_file_of_the_node_never_stands_in_for_a_different_local_one(string command, string local)
    {
        await PbmAsync(0, "written", "create", "-f", _name, "--keep");
        await File.WriteAllTextAsync(_name, local, Cancel);

        await PbmAsync(1, "has another file named", command, "-f", _name);
    }

    [Fact]
    public async Task A_kept_file_is_listed_until_it_is_deleted()
    {
        await PbmAsync(0, "\"isOnNode\":true", "create", "-f", _name, "--keep", "--json");
        await PbmAsync(0, "downloaded", "download", "-f", _files[_name], "--keep");
        await PbmAsync(0, "good", "check", "-f", _name);
        await PbmAsync(1, "differs", "delete", "-f", _name, "--sha256", "00");
        await PbmAsync(1, "is a path", "delete", "-f", _files[_name]);
        await PbmAsync(0, "7 bytes", "list");

        await PbmAsync(0, "deleted", "delete", "-f", _name);

        await PbmAsync(0, "no backups", "list");
        Assert.True(File.Exists(_files[_name]));
    }

    [Fact]
    public async Task A_download_onto_the_file_of_the_node_deletes_nothing()
    {
        var onNode = new BackupFolder(_files["data"]).PathOf(_name);
        await PbmAsync(0, "written", "create", "-f", onNode);

        await PbmAsync(0, "downloaded", "download", "-f", onNode);

        Assert.Equal("content", await File.ReadAllTextAsync(onNode, Cancel));
    }

    [Fact]
    public async Task A_backup_or_upload_stops_at_twice_the_reserve()
    {
        await File.WriteAllTextAsync(_files["other"], "content", Cancel);
        _freeBytes = 2006;

        await PbmAsync(1, "backup delete", "create", "-f", _name);
        await PbmAsync(1, "backup delete", "upload", "-f", _files["other"]);

        Assert.Empty(Directory.GetFiles(_files["data"], "*", SearchOption.AllDirectories));
        _freeBytes = 2007;
        await PbmAsync(0, "uploaded", "upload", "-f", _files["other"]);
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
