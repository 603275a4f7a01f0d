# Health checks, for the host. `checkup-NAME` is the title of the check NAME.

## Clock

checkup-clock = Clock

## Mail

checkup-mail = Mail

## Databases

checkup-databases = Databases

## Backups

checkup-backups = Backups
