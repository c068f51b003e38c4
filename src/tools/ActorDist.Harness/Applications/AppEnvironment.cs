namespace ActorDist.Harness.Applications;

/// <summary>The name of the hosting environment, which selects an application's settings and so its databases.</summary>
/// <param name="Name">Such as Development.</param>
/// <param name="IsNamed">False if no variable names it, in which case <c>dotnet run</c> would use Production.</param>
internal sealed record AppEnvironment(string Name, bool IsNamed)
{
    /// <summary>In the order of precedence of <c>WebApplication</c>. The generic host reads only the first.</summary>
    private static readonly string[] Variables = ["DOTNET_ENVIRONMENT", "ASPNETCORE_ENVIRONMENT"];

    /// <summary>Sets the variables that are missing, so that no kind of host falls back to Production.</summary>
    public static AppEnvironment Complete(IDictionary<string, string?> environment)
    {
        var named = Variables.Select(ValueOf).FirstOrDefault(value => value is not null);
        foreach (var variable in Variables)
            environment[variable] = ValueOf(variable) ?? named ?? "Development";
        return new AppEnvironment(environment[Variables[0]]!, IsNamed: named is not null);

        string? ValueOf(string variable) => environment.TryGetValue(variable, out var value) && value is not "" ? value : null;
    }
}
