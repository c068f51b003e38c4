using ActorDist.Core.Transactions;

namespace ActorDist.Harness.Clients;

/// <summary>A transaction as <c>POST /v1/transactions</c> takes it.</summary>
/// <param name="Success">Its steps.</param>
internal sealed record TransactionAsk(params IReadOnlyList<AskedStep> Success)
{
    /// <summary>The idempotency key, or null.</summary>
    public string? Name { get; init; }

    /// <summary>The isolation level, or null for the default.</summary>
    public string? Isolation { get; init; }

    /// <summary>The conditions. If one is false, <see cref="Failure"/> runs instead.</summary>
    public IReadOnlyList<AskedCondition>? Compare { get; init; }

    /// <summary>The steps to run if a condition is false.</summary>
    public IReadOnlyList<AskedStep>? Failure { get; init; }

    /// <summary>Earlier reads to validate at commit, as far as the isolation level requires.</summary>
    public IReadOnlyList<AskedRead>? Read { get; init; }

    /// <summary>The assumed maximum clock error. If set, the transaction gets a commit timestamp.</summary>
    public long? ClockBoundMs { get; init; }

    /// <summary>Whether to delay the reply until the commit timestamp has passed on all clocks. Null means true.</summary>
    public bool? CommitWait { get; init; }

    /// <summary>Whether the transaction is read-only, so that a timeout counts as a definite failure.</summary>
    internal bool OnlyReads => Name is null && Success.Concat(Failure ?? []).All(step => step.Get is not null);

    /// <summary>A copy with the given isolation level.</summary>
    internal TransactionAsk At(Isolation level) => this with { Isolation = level.Name() };
}

/// <summary>A condition on a register. Null fields are not compared.</summary>
internal sealed record AskedCondition(string Key, string? Value = null, long? Version = null, bool? Exists = null);

/// <summary>The version at which a register was read.</summary>
internal sealed record AskedRead(string Key, long Version);

/// <summary>A step: one of its first five fields names the register.</summary>
internal sealed record AskedStep
{
    /// <summary>The register to read.</summary>
    public string? Get { get; init; }

    /// <summary>The register to overwrite.</summary>
    public string? Put { get; init; }

    /// <summary>The register to increment.</summary>
    public string? Increment { get; init; }

    /// <summary>The register to append to.</summary>
    public string? Append { get; init; }

    /// <summary>The register to delete.</summary>
    public string? Delete { get; init; }

    /// <summary>For put and append.</summary>
    public string? Value { get; init; }

    /// <summary>For increment.</summary>
    public long? Delta { get; init; }

    internal static AskedStep Read(string key) => new() { Get = key };

    internal static AskedStep Write(string key, string value) => new() { Put = key, Value = value };

    internal static AskedStep Add(string key, long delta) => new() { Increment = key, Delta = delta };

    internal static AskedStep Extend(string key, string value) => new() { Append = key, Value = value };
}
