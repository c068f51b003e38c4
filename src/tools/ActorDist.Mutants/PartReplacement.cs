using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Mutants;

/// <summary>Decorates or replaces a node's services.</summary>
internal static class PartReplacement
{
    /// <summary>Replaces a service with one built from the original and the service provider.</summary>
    public static void Replace<T>(this IServiceCollection parts, Func<T, IServiceProvider, T> with)
        where T : class
    {
        var own = parts.Last(part => part.ServiceType == typeof(T));
        parts.Remove(own);
        parts.AddSingleton(node => with(
            (T)(own.ImplementationInstance ?? own.ImplementationFactory?.Invoke(node) ?? ActivatorUtilities.CreateInstance(node, own.ImplementationType!)), node));
    }
}
