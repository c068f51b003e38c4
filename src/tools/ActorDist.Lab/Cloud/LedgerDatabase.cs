using Microsoft.Data.Sqlite;

namespace ActorDist.Lab.Cloud;

/// <summary>The ledger's SQLite file. A commit is fsynced, so it survives a power failure. Not thread-safe.</summary>
internal sealed class LedgerDatabase : IDisposable
{
    private const string Schema = $"""
        PRAGMA journal_mode = WAL;
        PRAGMA synchronous = FULL;
        CREATE TABLE IF NOT EXISTS servers (
            number INTEGER PRIMARY KEY AUTOINCREMENT, grp TEXT NOT NULL, name TEXT NOT NULL, token TEXT NOT NULL, label TEXT NOT NULL,
            launch TEXT NOT NULL, epoch INTEGER NOT NULL, created INTEGER NOT NULL, ready INTEGER, outcome TEXT NOT NULL, deleted INTEGER,
            disowned INTEGER);
        CREATE UNIQUE INDEX IF NOT EXISTS server_tokens ON servers (grp, token);
        CREATE INDEX IF NOT EXISTS living_servers ON servers (grp, number) WHERE deleted IS NULL AND disowned IS NULL;
        CREATE INDEX IF NOT EXISTS real_servers ON servers (number) WHERE deleted IS NULL AND {CloudLedger.WantsProcess};
        CREATE TABLE IF NOT EXISTS nodes (
            balancer TEXT NOT NULL, server TEXT NOT NULL, number INTEGER NOT NULL, port INTEGER NOT NULL, condition TEXT NOT NULL,
            changed INTEGER NOT NULL, connections INTEGER NOT NULL, PRIMARY KEY (balancer, server));
        CREATE INDEX IF NOT EXISTS server_nodes ON nodes (number) WHERE number > 0;
        CREATE TABLE IF NOT EXISTS fences (grp TEXT PRIMARY KEY, epoch INTEGER NOT NULL);
        CREATE TABLE IF NOT EXISTS owners (grp TEXT PRIMARY KEY, cluster TEXT NOT NULL, origin TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS ledger (
            seq INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, action TEXT NOT NULL, server TEXT NOT NULL, grp TEXT NOT NULL,
            token TEXT NOT NULL, epoch INTEGER NOT NULL, detail TEXT NOT NULL);
        CREATE INDEX IF NOT EXISTS ledger_groups ON ledger (grp, seq);
        CREATE INDEX IF NOT EXISTS ledger_refusals ON ledger (seq) WHERE action = 'refused';
        """;

    private readonly SqliteConnection _connection;
    private readonly Dictionary<string, SqliteCommand> _statements = new(StringComparer.Ordinal);

    /// <summary>Opens or creates the file.</summary>
    /// <exception cref="SqliteException">The file cannot be opened or is not a ledger.</exception>
    public LedgerDatabase(string file)
    {
        var settings = new SqliteConnectionStringBuilder { DataSource = file, Pooling = false };
        _connection = new SqliteConnection(settings.ToString());
        _connection.Open();
        using var schema = _connection.CreateCommand();
        schema.CommandText = Schema;
        schema.ExecuteNonQuery();
    }

    /// <summary>Returns a cached prepared statement with the values bound to $a, $b and so on.</summary>
    public SqliteCommand Statement(string text, params ReadOnlySpan<object> values)
    {
        if (!_statements.TryGetValue(text, out var statement))
        {
            statement = _connection.CreateCommand();
            statement.CommandText = text;
            for (var i = 0; i < values.Length; i++)
            {
                statement.Parameters.Add(new SqliteParameter($"${(char)('a' + i)}", values[i]));
            }

            _statements.Add(text, statement);
        }

        for (var i = 0; i < values.Length; i++)
        {
            statement.Parameters[i].Value = values[i];
        }

        return statement;
    }

    public void Dispose()
    {
        foreach (var statement in _statements.Values)
        {
            statement.Dispose();
        }

        _connection.Dispose();
    }
}
