namespace ActorDist.Cluster.Storage;

/// <summary>RocksDB options for a small node: memory use independent of the key count, and strict log recovery.</summary>
internal static class RocksDbSettings
{
    /// <summary>
    /// The log size limit as a multiple of the write buffer. Reaching it flushes the oldest memtables, which bounds recovery time.
    /// </summary>
    private const int LogPerWriteBuffer = 4;

    private const int BaseLevelPerWriteBuffer = 2;

    private const int BlocksPerWriteBuffer = 128;

    /// <summary>Drops an incomplete last record, which was never acknowledged. Any other damage prevents opening.</summary>
    private const string WholeLogs = "wal_recovery_mode=kTolerateCorruptedTailRecords";

    /// <summary>Returns options that read a log up to its first damage. Use them only for read-only inspection.</summary>
    public static string UpToDamage(string settings) => settings.Replace(WholeLogs, "wal_recovery_mode=kPointInTimeRecovery", StringComparison.Ordinal);

    /// <summary>RocksDB's option string.</summary>
    public static string From(NodeStorageOptions options) => string.Join(
        ';',
        "create_if_missing=true",
        "paranoid_checks=true",
        WholeLogs,
        // Also detect a log file that is missing entirely.
        "track_and_verify_wals_in_manifest=true",
        $"db_write_buffer_size={options.WriteBufferSize}",
        $"write_buffer_size={options.WriteBufferSize}",
        // Use small arena blocks, because each active column family holds one. At the default of 1/8 of the write buffer, seven families
        // would fill it and cause endless flushes.
        $"arena_block_size={options.WriteBufferSize / BlocksPerWriteBuffer}",
        $"max_total_wal_size={options.WriteBufferSize * LogPerWriteBuffer}",
        $"max_open_files={options.MaxOpenFiles}",
        "max_background_jobs=2",
        "level_compaction_dynamic_level_bytes=true",
        // Request IDs are random, so each merge of level 0 rewrites all of the next level. At the default, that grows to 256 MiB.
        $"max_bytes_for_level_base={options.WriteBufferSize * BaseLevelPerWriteBuffer}",
        "compression=kLZ4Compression",
        // Most reads miss the memtable, and a Bloom filter avoids searching it.
        "memtable_prefix_bloom_size_ratio=0.005",
        "memtable_whole_key_filtering=true",
        // Keep index and filter blocks in the cache, so that their memory is bounded. Partition them, because those of a whole table are as
        // large as a cache shard.
        "block_based_table_factory={"
            + $"block_cache={options.BlockCacheSize};cache_index_and_filter_blocks=true;pin_l0_filter_and_index_blocks_in_cache=true;"
            + "index_type=kTwoLevelIndexSearch;partition_filters=true;filter_policy=bloomfilter:10:false}",
        "info_log_level=WARN_LEVEL",
        "max_log_file_size=1048576",
        "keep_log_file_num=2",
        "stats_dump_period_sec=0",
        "stats_persist_period_sec=0");
}
