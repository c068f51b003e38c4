using System.Text.RegularExpressions;
using ActorDist.Harness.Applications;
using ActorDist.Lab.AppChecks.Models;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.AppChecks;

/// <summary>A <see cref="CheckPlan"/> that is complete and can be checked.</summary>
internal sealed partial class CheckDefinition
{
    public const string Example = "--write \"POST /carts/{key}/items/{value}\" --read \"GET /carts/{key}\"";

    /// <summary>Just past a snapshot interval of 100, which is common.</summary>
    public const int DefaultWritesPerKey = 115;

    /// <summary>A later write would hide a snapshot that lacks the value, so a register ends on a usual snapshot interval.</summary>
    public const int DefaultWritesPerRegister = 100;

    /// <exception cref="ClusterException">The plan lacks something, or no verdict could follow from it.</exception>
    public CheckDefinition(CheckPlan plan)
    {
        if (string.IsNullOrWhiteSpace(plan.Write) || string.IsNullOrWhiteSpace(plan.Read))
            throw new ClusterException($"Describe a write and a read, as in: {Example}. Or add them to {AppFile.Name}, under check.");

        Plan = plan;
        Model = ModelOf(plan);
        Write = AppRoute.Parse(plan.Write, plan.Body);
        Read = AppRoute.Parse(plan.Read);
        RequireKnownPlaceholders();
        RequireVisibleWrites();
        RequireFittingOptions();
    }

    public static IReadOnlyList<string> Models { get; } = ["set", "register", "counter", "siblings"];

    public CheckPlan Plan { get; }

    public ICheckModel Model { get; }

    public AppRoute Write { get; }

    public AppRoute Read { get; }

    /// <summary>Whether the read selects a single write, as <c>GET /orders/{id}</c> does.</summary>
    public bool HasKeyPerWrite => Mentions(Read, "id") || Mentions(Read, "value");

    /// <summary>Whether the read selects an entity. Otherwise all writes go to the same one.</summary>
    public bool HasKeys => Mentions(Read, "key") || Mentions(Read, "guid");

    public int WritesPerKey => Plan.WritesPerKey ?? (Model is RegisterCheck ? DefaultWritesPerRegister : DefaultWritesPerKey);

    /// <summary>The first key's writes before any fault. Unless it is a register, it keeps room for some under the first fault.</summary>
    public int FirstWrites => Model is RegisterCheck ? WritesPerKey : WritesPerKey - CheckHistory.ShortKeyWrites;

    public bool HasValue => Mentions(Write, "value");

    /// <summary>Whether the application can recognize a write that it has already applied.</summary>
    public bool HasIdentity => HasId || (Model is SetCheck && HasValue);

    private bool HasId => Mentions(Write, "id") || Plan.Headers.Any(header => Mentions(header, "id"));

    private static ICheckModel ModelOf(CheckPlan plan) => plan.Model?.Trim().ToLowerInvariant() switch
    {
        null or "set" => new SetCheck(plan.Strict),
        "register" => new RegisterCheck(),
        "counter" => new CounterCheck(plan.Strict),
        "siblings" => new SiblingCheck(),
        _ => throw new ClusterException($"There is no model '{plan.Model}'. Use one of: {string.Join(", ", Models)}."),
    };

    private static bool Mentions(AppRoute route, string name) => Mentions($"{route.Path} {route.Body}", name);

    private static bool Mentions(string text, string name) =>
        text.Replace($"{{{{{name}}}}}", "", StringComparison.Ordinal).Contains($"{{{name}}}", StringComparison.Ordinal);

    [GeneratedRegex(@"\{\w+:\w+\}", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Constraint();

    private void RequireKnownPlaceholders()
    {
        if (Constraint().Match($"{Write.Path} {Read.Path}") is { Success: true } constrained)
            throw new ClusterException($"{constrained.Value} is not a placeholder. Write one such as {{key}}, without a type.");

        var names = new CheckNames(new Random(0));
        var values = names.OfWrite(names.OfKey(0), number: 1, value: 1, context: null);
        _ = Write.Fill(values);
        _ = Read.Fill(values);
        _ = Placeholders.Fill(Plan.Expect ?? "", values);
    }

    private void RequireVisibleWrites()
    {
        if (Write.IsRead)
            throw new ClusterException($"The write '{Write}' would change nothing. Begin it with its method, such as POST or PUT.");
        if (Mentions(Read, "context") || (Mentions(Read, "n") && !HasKeyPerWrite))
            throw new ClusterException($"The read '{Read}' must select an entity with {{key}} or {{guid}}, or a write with {{id}}.");
        if (HasKeys && !Mentions(Write, "key") && !Mentions(Write, "guid"))
            throw new ClusterException($"The read selects a key, but the write '{Write}' does not. Put {{key}} into its path or body.");
        if (Mentions(Read, "id") && !HasId)
            throw new ClusterException($"'{Write}' does not send the {{id}} of the read. The lab cannot use the server's own IDs.");

        var hasOtherMark = Model is SetCheck && (HasId || Plan.Expect is not null);
        if (!HasValue && Model is not CounterCheck && !hasOtherMark)
            throw new ClusterException($"No read could tell the writes apart. Put {{value}} into the path or the body of '{Write}'.");
        if (HasKeyPerWrite && Model is not SetCheck)
            throw new ClusterException($"The read '{Read}' selects a single write, which fits only the model set. Use {{key}} instead.");
    }

    private void RequireFittingOptions()
    {
        if (Plan.Expect is { } expected && (expected.Length == 0 || Model is not SetCheck))
            throw new ClusterException("expect applies only to the model set, and must not be empty.");
        if (Plan.Occurrences < 1)
            throw new ClusterException($"occurrences must be at least 1; it is {Plan.Occurrences}.");
        if (Plan.WritesPerKey < 2)
            throw new ClusterException($"writesPerKey must be at least 2; it is {Plan.WritesPerKey}.");
        if (Model is SiblingCheck && (Plan.Context is null || !Mentions(Write, "context") || !HasKeys))
            throw new ClusterException("The model siblings requires {key}, {context} in the write, and context, which names its field.");
    }
}
