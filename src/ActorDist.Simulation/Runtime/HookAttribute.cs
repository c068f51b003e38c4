namespace ActorDist.Simulation.Runtime;

/// <summary>
/// On simulated threads, the marked method runs instead of a method of the framework. It receives as many of that method's leading
/// arguments as it declares, starting with <c>this</c>.
/// </summary>
/// <param name="target"><c>Type::Method</c>, followed by <c>(ParameterTypes)</c> if the method has overloads.</param>
/// <param name="assembly">The framework assembly that defines it.</param>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class HookAttribute(string target, string assembly = HookAttribute.CoreLib) : Attribute
{
    public const string CoreLib = "System.Private.CoreLib";

    public string Target => target;

    public string Assembly => assembly;

    /// <summary>The framework's method still runs, after the hook.</summary>
    public bool Before { get; set; }

    /// <summary>A call from a thread outside the simulation would make a run irreproducible, so such calls are recorded.</summary>
    public bool Guarded { get; set; }
}
