using System.Text.Json.Nodes;

namespace ActorDist.SystemTests.ReleasedBehaviour;

/// <summary>
/// The intended changes of a script. <c>STEP => json ANSWER</c> and <c>STEP => rows ANSWER</c> expect another answer.
/// <c>STEP => run NEW STEP</c> expects the recorded answers from another command, which tests the upgrade step.
/// </summary>
internal static class StepChanges
{
    private const string Arrow = " => ";

    public static string OfAnswer(Step step, string format, JsonNode answer) => $"{step.Name}{Arrow}{format} {Step.Show(answer)}";

    public static IReadOnlyList<Step> Apply(IReadOnlyList<Step> released, IEnumerable<string> changes)
    {
        List<Step> steps = [.. released];
        foreach (var change in changes)
        {
            var index = steps.FindIndex(step => change.StartsWith(step.Name + Arrow, StringComparison.Ordinal));
            if (index < 0)
                throw new InvalidDataException($"The intended change '{change}' names no step of its script. Correct or delete it.");
            steps[index] = Changed(steps[index], change);
        }

        return steps;
    }

    private static Step Changed(Step step, string change)
    {
        switch (change[(step.Name.Length + Arrow.Length)..].Split(' ', 2))
        {
            case ["run", var line]:
                return Copy(step, line);
            case [(Step.Json or Step.Rows) and var format, var answer]:
                var changed = Copy(step, step.Line);
                changed.Answers[format] = JsonNode.Parse(answer)!;
                return changed;
            default:
                throw new InvalidDataException($"The intended change '{change}' needs 'json', 'rows' or 'run' and a value after '=>'.");
        }
    }

    private static Step Copy(Step step, string line)
    {
        var copy = new Step(line, step.Name);
        foreach (var answer in step.Answers)
            copy.Answers.Add(answer);
        return copy;
    }
}
