using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("actordist-mutant")]
[assembly: InternalsVisibleTo("actordist-sim")]
