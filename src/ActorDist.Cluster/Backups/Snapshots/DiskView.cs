using System.Text;
using System.Threading.Channels;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus.Accepting;
using Google.Protobuf;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>
/// The registers on one disk as of one moment, page by page. A storage scan sees one moment, so the view keeps a single scan open on its
/// own thread, which waits for the reader after each page.
/// </summary>
internal sealed class DiskView : IDisposable
{
    private const int PageBytes = 256 * 1024;

    private readonly Channel<SnapshotReply> _pages = Channel.CreateBounded<SnapshotReply>(1);
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private SnapshotReply _page = new();
    private long _number;

    public DiskView(INodeStorage storage) => new Thread(() => Scan(storage)) { IsBackground = true, Name = "backup" }.Start();

    /// <summary>Completes when later commits can no longer appear in the view.</summary>
    public Task Opened => _opened.Task;

    /// <summary>Reads the durable replica set and version floor. The engine's copy may be ahead of the disk.</summary>
    public static ReplicaMeta MetaOf(INodeStorage storage) =>
        storage.OpenColumnFamily("replica").Get("meta"u8) is { } meta ? AcceptorEncoding.DecodeMeta(meta) : ReplicaMeta.New;

    /// <summary>Returns the next page, or the last one again. Pages are counted from 1.</summary>
    public async Task<SnapshotReply> ReadAsync(long number, CancellationToken cancellation)
    {
        if (number == _number + 1)
            (_page, _number) = (await _pages.Reader.ReadAsync(cancellation), number);
        return number == _number ? _page : new SnapshotReply { Error = $"page {number} was requested after page {_number}" };
    }

    /// <summary>Ends the scan.</summary>
    public void Dispose() => _pages.Writer.TryComplete();

    private void Scan(INodeStorage storage)
    {
        var (page, bytes) = (new SnapshotReply(), 0);
        try
        {
            storage.OpenColumnFamily("registers").Scan(from: [], (key, record) =>
            {
                _opened.TrySetResult();
                page.Registers.Add(new StoredRegister { Key = Encoding.UTF8.GetString(key), Record = ByteString.CopyFrom(record) });
                bytes += key.Length + record.Length;
                return bytes < PageBytes || Publish();
            });
        }
        catch (StorageFailedException e)
        {
            page = new SnapshotReply { Error = e.Message };
        }

        _opened.TrySetResult();
        if (page.Registers.Count > 0)
            Publish();
        Publish();

        bool Publish()
        {
            var isOpen = _pages.Writer.WaitToWriteAsync().AsTask().GetAwaiter().GetResult() && _pages.Writer.TryWrite(page);
            (page, bytes) = (new SnapshotReply(), 0);
            return isOpen;
        }
    }
}
