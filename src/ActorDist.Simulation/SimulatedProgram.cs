using System.Reflection;

namespace ActorDist.Simulation;

/// <summary>What a simulated machine runs. Each start gets new static fields.</summary>
public sealed class SimulatedProgram
{
    /// <summary>An application's unchanged Main, such as that of <c>typeof(Program).Assembly</c>.</summary>
    public SimulatedProgram(Assembly assembly, params IEnumerable<string> arguments)
    {
        ArgumentNullException.ThrowIfNull(assembly);
        var main = assembly.EntryPoint ?? throw new ArgumentException($"{assembly.GetName().Name} has no Main method.", nameof(assembly));
        string[] words = [.. arguments];
        Assembly = assembly;
        Main = () =>
        {
            main.Invoke(null, BindingFlags.DoNotWrapExceptions, binder: null, main.GetParameters() is [] ? [] : [words.Clone()], culture: null);
            return Task.CompletedTask;
        };
    }

    /// <summary>A method that acts as Main. Variables that it captures belong to the test, and survive a kill.</summary>
    public SimulatedProgram(Func<Task> main)
    {
        ArgumentNullException.ThrowIfNull(main);
        (Assembly, Main) = (main.Method.Module.Assembly, main);
    }

    /// <summary>Environment variables, in addition to the test's.</summary>
    public IDictionary<string, string> Environment { get; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>
    /// A folder that is copied into the machine's working directory, absolute or relative to the tests' build output. The default is
    /// <c>wwwroot</c>, <c>appsettings*.json</c>, <c>*.conf</c> and <c>*.hocon</c> from the program's project folder.
    /// </summary>
    public string? ContentRoot { get; init; }

    internal Assembly Assembly { get; init; }

    internal Func<Task> Main { get; }

    /// <summary>If true, the content is only that of the tests' build output.</summary>
    internal bool UsesTestContent { get; init; }
}
