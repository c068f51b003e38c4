namespace ActorDist.Harness.Applications;

/// <summary>
/// A TCP server that the application uses, such as its database. Each node reaches it through a link of its own, which listens on the
/// node's port of the same name.
/// </summary>
/// <param name="Name">One end of a link fault, as in <c>new Link("n2", "db")</c>.</param>
/// <param name="Host">Its real host name or IP address.</param>
/// <param name="Port">Its real port.</param>
internal sealed record AppDependency(string Name, string Host, int Port)
{
    public override string ToString() => $"{Name} at {Host}:{Port}";
}
