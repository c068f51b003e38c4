using ActorDist.Autoscale.Cloud;

namespace ActorDist.Autoscale.Convergence.Planning;

/// <summary>One call to the cloud.</summary>
public abstract record PlanStep
{
    private PlanStep()
    {
    }

    /// <summary>The step for people; nothing of a launch configuration, which may have secrets.</summary>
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
    /// <param name="Ordinal">Which one of this version's.</param>
    /// <param name="Order">What to create.</param>
    public sealed record Create(int Ordinal, ServerOrder Order) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"create {Order.Name}";
    }

    /// <summary>Deletes a server.</summary>
    /// <param name="Server">The server.</param>
    /// <param name="Reason">Why, for people.</param>
    public sealed record Delete(CloudServer Server, string Reason) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"delete {Server.Id}: {Reason}";
    }

    /// <summary>Takes a server out of the group.</summary>
    /// <param name="Server">The server.</param>
    public sealed record Disown(CloudServer Server) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"remove {Server.Id} from the group";
    }

    /// <summary>Has a load balancer send connections to a server.</summary>
    /// <param name="Server">The server.</param>
    /// <param name="Balancer">The load balancer.</param>
    public sealed record Attach(CloudServer Server, LoadBalancer Balancer) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"attach {Server.Id} to load balancer {Balancer.Id}, port {Balancer.Port}";
    }

    /// <summary>Has a load balancer send no new connections to a server that is to go.</summary>
    /// <param name="Server">The server.</param>
    /// <param name="Balancer">The load balancer.</param>
    public sealed record Drain(CloudServer Server, LoadBalancer Balancer) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"drain {Server.Id} at load balancer {Balancer.Id}";
    }

    /// <summary>Takes a server's node from a load balancer.</summary>
    /// <param name="Server">The server.</param>
    /// <param name="Balancer">The load balancer's name.</param>
    public sealed record Detach(CloudServer Server, string Balancer) : PlanStep
    {
        /// <inheritdoc/>
        public override string Words => $"detach {Server.Id} from load balancer {Balancer}";
    }
}
