using System.Reflection;
using Akka.Actor;

namespace ActorDist.Faults.Tested;

/// <summary>
/// Runs ActorDist.Management's search for problems in a tested process. It is loaded by name, so that applications need not ship it.
/// </summary>
internal static class ProblemSource
{
    /// <summary>The variable with the path of the test's own copy of the assembly.</summary>
    public const string Variable = "ACTORDIST_TESTBED_MANAGEMENT";

    private const string Watch = "ActorDist.Management.Problems.ProblemWatch";

    /// <summary>Starts the search, and returns a function that lists its results. If it cannot start, that is the one result.</summary>
    public static Func<string[]> Start(ActorSystem system)
    {
        try
        {
            var file = Environment.GetEnvironmentVariable(Variable) ?? "ActorDist.Management.dll";
            var watch = Type.GetType($"{Watch}, ActorDist.Management") ?? Assembly.LoadFrom(file).GetType(Watch, throwOnError: true)!;
            var lines = watch.GetMethod("Lines") ?? throw new MissingMethodException(Watch, "Lines");
            return (Func<string[]>)lines.Invoke(null, [system])!;
        }
        catch (Exception e) when (e is IOException or TypeLoadException or MissingMemberException or TargetInvocationException)
        {
            var cause = e.GetBaseException().Message;
            return () => [$"Its problems are unknown. Add the package ActorDist.Management to the application. {cause}"];
        }
    }
}
