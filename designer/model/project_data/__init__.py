"""What a project holds besides designs and scenarios: texts, registers, baselines, prices and other shared inputs."""
