namespace ActorDist.Bench.Registers;

/// <summary>The systems under test, as the command line and the tables name them.</summary>
internal static class SystemNames
{
    /// <summary>This project's nodes.</summary>
    public const string Ours = "actordist";

    /// <summary>etcd.</summary>
    public const string Etcd = "etcd";

    /// <summary>etcd, when it gets each write as an idempotent Txn.</summary>
    public const string EtcdIdempotent = "idempotent etcd";

    /// <summary>Cluster.Sharding with Akka.Persistence.Sql on PostgreSQL.</summary>
    public const string Postgres = "postgresql";

    /// <summary>The nodes of another version.</summary>
    public const string Other = "other version";

    /// <summary>Selects both ActorDist and etcd.</summary>
    public const string Both = "both";
}
