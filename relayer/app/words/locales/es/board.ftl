## Who decides

decides-office = Decide el cargo «{ $office }»: { $names }.
decides-members = Lo deciden los miembros.
decides-members-under = { $count ->
    [one] Lo deciden los miembros según la regla { $rules }.
   *[other] Lo deciden los miembros. Debe cumplir las reglas { $rules }.
    }
decides-appeal = Los miembros deciden este recurso por mayoría simple. El Sí anula la decisión y el No la mantiene.
decides-probation = Basta la mayoría simple para revocar un cargo fundacional en sus primeros 90 días.
submit-decider = Consultar a los miembros
decider-usual = Usar la regla habitual
decider-rule = Usar la regla { $rule }
decider-office = Consultar al cargo «{ $office }»
decider-members-rule = Consultar a los miembros según { $rule }
problem-decider-fixed = Solo quien propone puede cambiar esto, y solo antes de que alguien haya firmado.
board-above-each = El cargo «{ $office }» puede aprobar como máximo { $limit } cada vez.
board-above-total = El cargo «{ $office }» solo puede aprobar { $limit } más en este periodo, contando las propuestas en curso.
board-above-admissions = Supera el límite anual de admisiones del cargo «{ $office }». Disponibles: { $limit }.
board-above-removals = Supera el límite anual de suspensiones y expulsiones del cargo «{ $office }». Disponibles: { $limit }.
board-cannot-act = El cargo «{ $office }» no puede decidir nada hasta que los miembros cubran más de la mitad de las plazas. Han cubierto { $chosen } de { $places }.
board-own-money = { $name } es la única persona en el cargo «{ $office }», y recibiría este dinero.
board-needs-payees-members = Sin miembros del grupo que recibiría este dinero, no puede aprobarlo este cargo: { $office }.
board-needs-payee = Sin { $name }, que recibiría este dinero, no puede aprobarlo este cargo: { $office }.
own-vote = Votar también Sí
own-vote-apply = Aplicar esta elección
own-vote-included = Al firmar también se emite un voto a favor.
receipt-proposed-and-voted = Has propuesto { $title } y has votado Sí.
receipt-proposed-to-office = Has propuesto { $title }. Ahora lo votarán los cargos.
board-frozen-officer = Mientras se recupera tu cuenta, solo puedes votar en contra en las decisiones de los cargos.
board-can-readmit = El cargo «{ $office }» puede volver a admitir a esta persona. Como nuevo miembro, podrá ser nombrada para un cargo, incluso tras una destitución. Para impedirlo, recurre la admisión en un plazo de 7 días, o cambia las reglas para que solo los miembros admitan a personas.
field-who-decides = ¿Quién lo decide?
hint-who-decides = Tu grupo tiene una regla más estricta para algunas decisiones. Elígela si se aplica a esta. Una moción para una reunión de miembros no puede ir a un cargo, como el consejo.
who-decides-office = El cargo «{ $office }»
who-decides-usual = Los miembros, según la regla habitual
who-decides-stricter = Los miembros, según la regla { $rule }
fault-too-many-holders = { $holders } personas ocupan este cargo, que ahora tiene sitio para { $places }. Elige al menos a { $least }.
board-vacant = Nadie ocupa este cargo.
board-refused = No pueden decidirlo los cargos: { $reason }.

## An office's decisions

page-board = Consejo y cargos
board-lead = Deciden estos asuntos dentro de unos límites. Los miembros pueden decidir los mismos asuntos y revocar cualquier cargo.
board-decisions = Decisiones
board-no-decisions = Aún no han decidido nada.
board-no-powers = Los miembros lo deciden todo. Un cambio de reglas puede dejar algunos asuntos a un consejo o a un cargo.
board-powers = Puede decidir
board-payments = Pagos
board-admissions = Admisiones
board-removals = Suspensiones y expulsiones
board-counts-open = Las propuestas en curso cuentan como usadas.
board-budget = Pagos que puede aprobar el cargo «{ $office }»
board-votes-alone = Solo vota el cargo «{ $office }». Puedes seguir la votación y comentar.
board-status-outdated = Sin efecto
board-outdated = Ya no puede surtir efecto, porque los miembros han cambiado los cargos o las reglas. Se puede proponer de nuevo.
vote-kind-office = Vota: { $office }
news-office-opened = { $group }: el cargo «{ $office }» vota { $title } hasta el { $at }
news-office-decided = { $group }: votación del cargo «{ $office }» sobre { $title }: { $outcome }

## Appeals

board-has-decided = El cargo «{ $office }» aprobó { $title }.
board-expels-you = El cargo «{ $office }» decidió expulsarte del grupo.
board-suspends-you = El cargo «{ $office }» decidió suspender tu voto.
mail-subject-membership-decision = una decisión sobre la membresía
propose-appeal = Recurrir ante los miembros
about-appeal = La decisión espera hasta que voten los miembros. Solo cabe un recurso y no se puede retirar. Explica abajo tus motivos.
appeal-button = Recurrir
appeal-until = Surte efecto el { $at }, salvo que alguien recurra ante los miembros.
appeal-follows = Si se aprueba, se avisa a todos y hay al menos 7 días para recurrir.
appeal-made = Se ha recurrido ante los miembros.
appeal-holds = La decisión espera mientras los miembros votan un recurso.
appeal-won = Los miembros anularon esta decisión tras un recurso.
appeal-lost = El recurso no prosperó y la decisión se mantiene.
appeal-see = Ver el recurso
appeal-see-decision = Ver la decisión

## Suspending a vote

propose-suspend = Suspender el derecho de voto
about-suspend = Un miembro suspendido sigue en el grupo y puede leerlo todo, pero no vota hasta que una decisión le devuelva el voto.
propose-restore-vote = Dar el derecho de voto
about-restore-vote = Pone fin a una suspensión o da el voto a alguien por primera vez.
field-voters = Miembros
hint-voters = Todo el grupo verá sus nombres.
fault-voters = Elige entre 1 y { $most } miembros. Has elegido { $count }.
titled-suspend = Suspender el derecho de voto de { $names }
titled-restore-vote = Dar el derecho de voto a { $names }
suspend-summary = Suspender el voto de { $name }, que sigue siendo miembro
restore-vote-summary = Dar el derecho de voto a { $name }

## Roles and terms

member-recall = Revocar del cargo de { $role }
roles-recall = Revocar
roles-fill = Cubrir la vacante
roles-named = Cargo: { $role }
roles-reserved = Por confirmar
roles-confirm = Ver los cargos fundacionales
roles-not-built-in = Este cargo no tiene las facultades del cargo predefinido { $role }. Para añadirlo, propón un cargo nuevo.
turn-moves-on = Un turno sin respuesta pasa al siguiente a los 14 días
field-built-in-role = Cargo
hint-built-in-role = Estos cargos tienen sus tareas y facultades habituales.
field-other-role = O da nombre a otro cargo
hint-other-role = Por ejemplo, edición del boletín.
fault-role-or-name = Elige un cargo de la lista o escribe un nombre, pero no ambas cosas.
built-in-role-chair = Presidencia: dirige las reuniones
built-in-role-secretary = Secretaría: lleva las actas y la lista de miembros
built-in-role-treasurer = Tesorería: lleva las cuentas
built-in-role-board = Consejo: decide lo que permitan las reglas
built-in-role-membership-officer = Responsable de altas: invita sin votación
built-in-role-recovery-guardian = Responsable de recuperación: devuelve el acceso perdido
role-spellings-chair = presidencia, presidente, presidenta
role-spellings-secretary = secretaría, secretario
role-spellings-treasurer = tesorería, tesorero, tesorera
role-spellings-board = consejo
role-spellings-membership-officer = responsable de altas
role-spellings-recovery-guardian = responsable de recuperación
hint-term = Dos años son 730 días y el límite es de seis años. Déjalo vacío para un cargo sin fin.
fault-turn-needs-term = Los miembros solo pueden turnarse si el cargo tiene una duración.
field-after-term = Cuando termina un mandato
after-term-stays = La persona sigue hasta que se elija a quien la suceda
after-term-ends = La plaza queda vacante
fault-holdover = Un cargo debe terminar con su mandato si es rotatorio, tiene una asignación, o admite miembros, devuelve accesos o decide sin límites.
term-of = { $name } (mandato hasta: { $day })
term-stays-on = Fin del mandato: { $day }. Sigue hasta que haya relevo
term-chip-due = Toca elegir
term-chip-overdue = Elección atrasada
term-due = Toca elegir el cargo de { $role } ({ $names }). El mandato termina el { $at }
term-overdue = La elección del cargo de { $role } ({ $names }) está atrasada. El mandato terminó el { $at }
term-ends-stays = El mandato de { $name } en { $role } termina el { $at }. Sigue hasta que haya relevo
news-office-stays = { $group }: tu mandato en { $role } termina el { $at }. Sigues hasta que haya relevo
