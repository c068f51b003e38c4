namespace Shop;

/// <summary>Each switch introduces a bug that the tests detect.</summary>
public sealed record ShopOptions(int Port, string Seed, string Database)
{
    /// <summary>Visits are kept only in memory, so they are lost when their node dies.</summary>
    public bool ForgetsVisits { get; init; }

    /// <summary>Each side of a partition downs the other and keeps running (split brain).</summary>
    public bool GoesOnAlone { get; init; }

    /// <summary>An entry is acknowledged before it is saved.</summary>
    public bool ThanksFirst { get; init; }
}
