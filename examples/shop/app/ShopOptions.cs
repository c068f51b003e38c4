namespace Shop;

/// <summary>The first three switches each introduce a bug that the tests detect. Commas separate several seed nodes.</summary>
public sealed record ShopOptions(int Port, string Seed, string Database)
{
    /// <summary>Visits are kept only in memory, so they are lost when their node dies.</summary>
    public bool ForgetsVisits { get; init; }

    /// <summary>Each side of a partition downs the other and keeps running (split brain).</summary>
    public bool GoesOnAlone { get; init; }

    /// <summary>An entry is acknowledged before it is saved.</summary>
    public bool ThanksFirst { get; init; }

    /// <summary>Keeps Akka's default timeouts, with which a failover takes about 50 seconds.</summary>
    public bool DefaultTimeouts { get; init; }
}
