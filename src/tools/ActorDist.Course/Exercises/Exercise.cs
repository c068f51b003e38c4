namespace ActorDist.Course.Exercises;

/// <summary>A workload for <c>examples/plain-akka</c> and its variants. It runs in the simulator, and brings its own faults.</summary>
/// <param name="Name">Its name after <c>--workload</c>.</param>
/// <param name="Claim">The behaviour that it checks.</param>
internal sealed record Exercise(string Name, string Claim)
{
    public static Exercise Quorum { get; } = new(
        "akka-quorum", "A read returns the last acknowledged write, and any two connected nodes keep answering.");

    public static Exercise VectorClock { get; } = new(
        "akka-vector-clock", "A write replaces the values that its client had read, and no others.");

    public static Exercise Once { get; } = new("akka-once", "Each request adds its servers once, however often it is sent.");

    public static IReadOnlyList<Exercise> All { get; } = [Quorum, VectorClock, Once];

    public static Exercise? Find(string name) => All.FirstOrDefault(each => string.Equals(each.Name, name, StringComparison.Ordinal));
}
