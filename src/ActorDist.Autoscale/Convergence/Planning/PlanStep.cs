using ActorDist.Autoscale.Cloud;

namespace ActorDist.Autoscale.Convergence.Planning;

/// <summary>One call to the cloud.</summary>
internal abstract record PlanStep
{
    private PlanStep()
    {
    }

    /// <summary>A description for logs and output. It omits the launch configuration, which may contain secrets.</summary>
    public abstract string Words { get; }

    /// <summary>The existing server that the step changes, or null for a creation.</summary>
    internal string? ServerId => this switch
    {
        Delete step => step.Server.Id,
        Disown step => step.Server.Id,
        Attach step => step.Server.Id,
        Drain step => step.Server.Id,
        Detach step => step.Server.Id,
        _ => null,
    };

    /// <summary>Creates a server.</summary>
    /// <param name="Ordinal">The server's zero-based index within the group version.</param>
    /// <param name="Order">The create request.</param>
    public sealed record Create(int Ordinal, ServerOrder Order) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"create {Order.Name}";
    }

    /// <summary>Deletes a server. The reason is for display only.</summary>
    public sealed record Delete(CloudServer Server, string Reason) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"delete {Server.Id}: {Reason}";
    }

    /// <summary>Removes a server from the group and leaves it running.</summary>
    public sealed record Disown(CloudServer Server) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"remove {Server.Id} from the group";
    }

    /// <summary>Adds a server to a load balancer.</summary>
    public sealed record Attach(CloudServer Server, LoadBalancer Balancer) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"attach {Server.Id} to load balancer {Balancer.Id}, port {Balancer.Port}";
    }

    /// <summary>Stops a load balancer from sending new connections to a server that is being removed.</summary>
    public sealed record Drain(CloudServer Server, LoadBalancer Balancer) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"drain {Server.Id} at load balancer {Balancer.Id}";
    }

    /// <summary>Removes a server from a load balancer.</summary>
    public sealed record Detach(CloudServer Server, string Balancer) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"detach {Server.Id} from load balancer {Balancer}";
    }
}
