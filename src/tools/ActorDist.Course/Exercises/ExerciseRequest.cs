namespace ActorDist.Course.Exercises;

/// <summary>Tells the simulator which exercise to run, and on which built program.</summary>
internal sealed record ExerciseRequest(string Exercise, string Assembly, int Seed)
{
    public const string FileName = "request.json";
}
