using System.Globalization;

namespace ActorDist.Client;

/// <summary>Conditions and steps that run atomically.</summary>
public sealed record Transaction
{
    /// <summary>The conditions for <see cref="Then"/>. An empty list is true.</summary>
    public IReadOnlyList<Condition> If { get; init; } = [];

    /// <summary>The steps to run if all conditions hold. Each sees the effects of earlier steps.</summary>
    public IReadOnlyList<Step> Then { get; init; } = [];

    /// <summary>The steps to run if a condition is false.</summary>
    public IReadOnlyList<Step> Else { get; init; } = [];

    /// <summary>An idempotency key: another call with it returns the first result. If null, each call generates one.</summary>
    public string? Name { get; init; }

    /// <summary>The name of a weaker isolation level, or null for the default.</summary>
    internal string? Isolation { get; init; }

    /// <summary>Earlier reads to validate at commit, as far as the isolation level requires.</summary>
    internal IReadOnlyList<StepAnswer>? Read { get; init; }

    /// <summary>The assumed maximum clock error. If set, the transaction gets a commit timestamp.</summary>
    internal long? ClockBoundMs { get; init; }

    /// <summary>Whether to delay the reply until the commit timestamp has passed on all clocks. Null means true.</summary>
    internal bool? CommitWait { get; init; }
}

/// <summary>A condition on a register.</summary>
public sealed record Condition
{
    private Condition(string register) => Register = register;

    internal string Register { get; }

    internal string? Text { get; private init; }

    internal long? Version { get; private init; }

    internal string? Operator { get; private init; }

    /// <summary>The register has this value.</summary>
    public static Condition Value(string register, string value) => new(register) { Text = value };

    /// <summary>The register has this version. 0 means absent.</summary>
    public static Condition Unchanged(string register, long version) => new(register) { Version = version };

    /// <summary>The register does not exist.</summary>
    public static Condition Absent(string register) => Unchanged(register, version: 0);

    /// <summary>The register is absent or has a different value.</summary>
    public static Condition NotValue(string register, string value) => new(register) { Text = value, Operator = "!=" };

    /// <summary>The register holds a number below this one. An absent register counts as 0.</summary>
    public static Condition LessThan(string register, decimal number) => Compare(register, "<", number);

    /// <summary>The register holds a number no greater than this one. An absent register counts as 0.</summary>
    public static Condition AtMost(string register, decimal number) => Compare(register, "<=", number);

    /// <summary>The register holds a number above this one. An absent register counts as 0.</summary>
    public static Condition GreaterThan(string register, decimal number) => Compare(register, ">", number);

    /// <summary>The register holds a number no less than this one. An absent register counts as 0.</summary>
    public static Condition AtLeast(string register, decimal number) => Compare(register, ">=", number);

    private static Condition Compare(string register, string symbol, decimal number) =>
        new(register) { Text = number.ToString(CultureInfo.InvariantCulture), Operator = symbol };
}

/// <summary>One step of a transaction.</summary>
public sealed record Step
{
    private Step(string act, string register) => (Act, Register) = (act, register);

    internal string Act { get; }

    internal string Register { get; }

    internal string? Value { get; private init; }

    internal long? Delta { get; private init; }

    /// <summary>Reads a register.</summary>
    public static Step Get(string register) => new("get", register);

    /// <summary>Writes a value.</summary>
    public static Step Put(string register, string value) => new("put", register) { Value = value };

    /// <summary>Adds to an integer. An absent register counts as 0.</summary>
    public static Step Increment(string register, long delta = 1) => new("increment", register) { Delta = delta };

    /// <summary>Appends text to the value.</summary>
    public static Step Append(string register, string value) => new("append", register) { Value = value };

    /// <summary>Deletes a register.</summary>
    public static Step Delete(string register) => new("delete", register);
}
