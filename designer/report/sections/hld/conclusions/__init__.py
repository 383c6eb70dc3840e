"""The sentences with which the chapters open: what each concludes, and why. Their tables then give the evidence."""
