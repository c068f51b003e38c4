using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Storage;

/// <summary>Limits of a node's storage; the section <c>actordist.storage</c> of the configuration.</summary>
internal sealed record NodeStorageOptions
{
    private const string Section = "actordist.storage";
    private const long MiB = 1024 * 1024;

    /// <summary>Cache for data, index and filter blocks of all column families together, in bytes. Default 8 MiB.</summary>
    public long BlockCacheSize { get; init; } = 8 * MiB;

    /// <summary>
    /// Memory for writes that are in the log but not yet in a table file, all column families together, in bytes. Default 8 MiB. The
    /// log that has to be replayed at a start is at most four times as large.
    /// </summary>
    public long WriteBufferSize { get; init; } = 8 * MiB;

    /// <summary>Table files kept open at once. Default 256.</summary>
    public int MaxOpenFiles { get; init; } = 256;

    /// <summary>The maximum number of bytes waiting for a sync, and the maximum size of one batch. Default 32 MiB.</summary>
    public long CommitQueueSize { get; init; } = 32 * MiB;

    /// <summary>
    /// At start-up, all table checksums are verified if the tables total at most this many bytes. Default 2 GiB. Above that, a damaged
    /// block is detected when it is first read.
    /// </summary>
    public long VerifyChecksumsLimit { get; init; } = 2048 * MiB;

    /// <summary>
    /// Writes are rejected if fewer bytes than this are free. Capped at 5% of the disk. Default 64 MiB, and 0 disables the check.
    /// </summary>
    public long KeepFree { get; init; } = 64 * MiB;

    /// <summary>
    /// Opens the storage even if acknowledged writes are missing. The loss is permanent, so use it only if no other replica has the data.
    /// Default false.
    /// </summary>
    public bool AcceptLoss { get; init; }

    /// <summary>The shortest pause between two searches for deleted data.</summary>
    internal TimeSpan ReclaimInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Measures the free space. Tests replace it, because filling a real disk takes root.</summary>
    internal Func<DriveInfo, long> FreeBytesOf { get; init; } = static disk => disk.AvailableFreeSpace;

    /// <summary>Reads the <c>actordist.storage</c> section, using defaults for missing settings.</summary>
    /// <exception cref="ConfigurationException">A value is invalid or out of range.</exception>
    public static NodeStorageOptions FromConfig(Config section)
    {
        var defaults = new NodeStorageOptions();
        return new NodeStorageOptions
        {
            BlockCacheSize = Size("block-cache-size", defaults.BlockCacheSize),
            WriteBufferSize = Size("write-buffer-size", defaults.WriteBufferSize),
            MaxOpenFiles = (int)Positive("max-open-files", section.HasPath("max-open-files") ? section.Whole("max-open-files", Section) : defaults.MaxOpenFiles),
            CommitQueueSize = Size("commit-queue-size", defaults.CommitQueueSize),
            VerifyChecksumsLimit = Size("verify-checksums-limit", defaults.VerifyChecksumsLimit),
            KeepFree = section.HasPath("keep-free") ? NotNegative("keep-free", section.Size("keep-free", Section)) : defaults.KeepFree,
            AcceptLoss = section.HasPath("accept-loss") && section.Switch("accept-loss", Section),
        };

        long Size(string name, long byDefault) => Positive(name, section.HasPath(name) ? section.Size(name, Section) : byDefault);

        static long NotNegative(string name, long value) =>
            value >= 0 ? value : throw new ConfigurationException($"{Section}.{name} must not be negative, it is {value}");

        static long Positive(string name, long value) =>
            value > 0 ? value : throw new ConfigurationException($"{Section}.{name} must be positive, it is {value}");
    }
}
