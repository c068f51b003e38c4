using System.Runtime.InteropServices;
using static ActorDist.Cluster.Storage.RocksDbNative;

namespace ActorDist.Cluster.Storage;

/// <summary>Iterates over a snapshot of a column family. It keeps the database open until it is disposed.</summary>
internal sealed class RocksDbIterator : IDisposable
{
    private readonly RocksDbDatabase _db;
    private readonly nint _iterator;

    /// <exception cref="ObjectDisposedException">The database is closed.</exception>
    public RocksDbIterator(RocksDbDatabase db, nint options, nint family)
    {
        var held = false;
        db.DangerousAddRef(ref held);
        _db = db;
        _iterator = rocksdb_create_iterator_cf(db, options, family);
    }

    /// <summary>Goes to the first entry that is not below a key.</summary>
    public void Seek(ReadOnlySpan<byte> from) => rocksdb_iter_seek(_iterator, in MemoryMarshal.GetReference(from), (nuint)from.Length);

    /// <summary>Visits entries from the current position until the visitor returns false.</summary>
    /// <exception cref="RocksDbException">They could not be read to their end.</exception>
    public void Show(ScanVisitor visitor)
    {
        while (rocksdb_iter_valid(_iterator) != 0)
        {
            var key = View(rocksdb_iter_key(_iterator, out var keyLength), keyLength);
            if (!visitor(key, View(rocksdb_iter_value(_iterator, out var valueLength), valueLength)))
                return;
            rocksdb_iter_next(_iterator);
        }

        // An iterator becomes invalid both at the end and on corruption. Only its status distinguishes the two.
        nint error = 0;
        rocksdb_iter_get_error(_iterator, ref error);
        Check(error);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        rocksdb_iter_destroy(_iterator);
        _db.DangerousRelease();
    }
}
