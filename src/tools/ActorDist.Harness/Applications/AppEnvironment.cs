namespace ActorDist.Harness.Applications;

/// <summary>The name of the hosting environment, which selects an application's settings and so its databases.</summary>
/// <param name="Name">Such as Development.</param>
/// <param name="IsNamed">False if no variable names it, in which case <c>dotnet run</c> would use Production.</param>
internal sealed record AppEnvironment(string Name, bool IsNamed)
{
    /// <summary>In the order of precedence of <c>WebApplication</c>. The generic host reads only the first.</summary>
    private static readonly string[] Variables = ["DOTNET_ENVIRONMENT", "ASPNETCORE_ENVIRONMENT"];

    /// <summary>Gives both variables one value, so that no kind of host falls back to Production or chooses another.</summary>
    /// <param name="environment">All variables of the process.</param>
    /// <param name="own">The user's variables, each <c>NAME=VALUE</c>. They win.</param>
    /// <param name="arguments">A host reads <c>--environment</c> in preference to any variable.</param>
    public static AppEnvironment Complete(
        IDictionary<string, string?> environment, IReadOnlyList<string> own, IEnumerable<string> arguments)
    {
        var named = Variables.OrderByDescending(IsOwn).Select(ValueOf).FirstOrDefault(value => value is not null);
        var name = named ?? "Development";
        foreach (var variable in Variables)
            environment[variable] = name;

        var argued = arguments.SelectMany(argument => argument.Split('=', 2))
            .SkipWhile(word => !string.Equals(word, "--environment", StringComparison.OrdinalIgnoreCase))
            .ElementAtOrDefault(1);
        return new AppEnvironment(argued ?? name, IsNamed: (argued ?? named) is not null);

        bool IsOwn(string variable) => own.Any(given => given.StartsWith($"{variable}=", StringComparison.Ordinal));

        string? ValueOf(string variable) => environment.TryGetValue(variable, out var value) && value is not "" ? value : null;
    }
}
