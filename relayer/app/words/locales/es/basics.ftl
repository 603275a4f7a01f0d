## Figures and times

language = Español
quoted = «{ $text }»
nothing = nada
nobody = nadie
and = { $first } y { $last }
or = { $first } o { $last }
and-before-i = { $first } e { $last }
or-before-o = { $first } u { $last }
decimal = { $whole },{ $fraction }
percentage = { $number } %
days = { $count ->
        [one] 1 día
       *[other] { $count } días
    }
hours = { $count ->
        [one] 1 hora
       *[other] { $count } horas
    }
minutes = { $count ->
        [one] 1 minuto
       *[other] { $count } minutos
    }
seconds = { $count ->
        [one] 1 segundo
       *[other] { $count } segundos
    }
no-time = 0 segundos
in-time = dentro de { $time }
time-ago = hace { $time }
now = ahora
end-of-time = el fin de los tiempos

## Rules

ratio-1-2 = la mitad
ratio-1-3 = un tercio
ratio-2-3 = dos tercios
ratio-1-4 = un cuarto
ratio-3-4 = tres cuartos
ratio-1-10 = una décima parte
ratio-percent = un { $percent } %
more-than = más de { $share }
at-least = al menos { $share }
of-weight-cast = de los votos a favor o en contra
of-seats-cast = de los miembros que votan a favor o en contra
of-all-weight = de todos los votos posibles
of-all-seats = de todos los miembros con voto
all-of-weight-cast = todos los votos a favor o en contra
all-of-seats-cast = todos los miembros que votan a favor o en contra
all-of-all-weight = todos los votos posibles
all-of-all-seats = todos los miembros con voto
rule-and-of = { $first } y de { $last }
rule-threshold = Se aprueba con el sí de { $yes }. Cuórum: { $quorum }, incluidas las abstenciones.
rule-simple-majority = Se aprueba con más síes que noes. Cuórum: { $quorum }, incluidas las abstenciones.
rule-no-block = Se aprueba si nadie bloquea
rule-no-objection = Se aprueba si nadie objeta
rule-at-most-block = Se aprueba si hay como máximo { $count ->
        [one] un bloqueo
       *[other] { $count } bloqueos
    }
rule-at-most-objection = Se aprueba si hay como máximo { $count ->
        [one] una objeción
       *[other] { $count } objeciones
    }
rule-stand-asides = , se apartan como máximo { $count }
rule-min-yes = { $head } y con el sí de { $yes }.
rule-any-yes = { $head } y alguien dice que sí.
rule-min-seats-block = Con menos de { $count } miembros con voto, cuenta cada bloqueo.
rule-min-seats-objection = Con menos de { $count } miembros con voto, cuenta cada objeción.
rule-concerned-block = Un bloqueo cuenta siempre si la propuesta daría de baja a ese miembro o cambiaría sus datos.
rule-concerned-objection = Una objeción cuenta siempre si la propuesta daría de baja a ese miembro o cambiaría sus datos.
rule-all-answer = Deben responder todos los miembros con voto.
rule-lazy = El silencio cuenta como consentimiento si dice que sí un miembro distinto de quien propone.
rule-min-ballots = Deben responder al menos { $count } miembros.
rule-quorum = Cuórum: { $quorum }.

## What a proposal needs

test-quorum-votes = Participación
test-quorum-weight = Participación por votos
test-quorum-seats = Participación por miembros
test-share-votes = Proporción de síes
test-share-weight = Proporción de síes por votos
test-share-seats = Proporción de síes por miembros
test-answers = Respuestas
test-other-yes = Consentimiento de alguien distinto de quien propone
test-objections = Objeciones
test-concerned = Objeciones de las personas afectadas
test-stand-asides = Se apartan
test-yes = Síes
test-of-needed = { $has } (mínimo: { $needed })
test-of-allowed = { $has } (máximo: { $allowed })
test-share-of-cast = { $has } de los síes y noes (se requiere { $needed })
test-share-of-all = { $has } del total (se requiere { $needed })
needs-nothing = se aprueba si nadie más vota
needs-more = necesita { $more } para aprobarse, si nadie más vota
more-seats = { $count ->
        [one] el sí de 1 miembro más
       *[other] el sí de { $count } miembros más
    }
more-seats-consent = { $count ->
        [one] el consentimiento de 1 miembro más
       *[other] el consentimiento de { $count } miembros más
    }
more-groups = { $count ->
        [one] el sí de 1 grupo más
       *[other] el sí de { $count } grupos más
    }
more-groups-consent = { $count ->
        [one] el consentimiento de 1 grupo más
       *[other] el consentimiento de { $count } grupos más
    }
more-weight = { $count ->
        [one] 1 voto más a favor
       *[other] { $count } votos más a favor
    }
more-weight-consent = { $count ->
        [one] 1 voto más a favor
       *[other] { $count } votos más a favor
    }

## Seats and ballots

standing-core = con voto
standing-contributor = colaborador
standing-observer = observador
holder-keys = { $count ->
        [one] cualquiera
       *[other] { $count }
    } de { $keys }
holder-group = el grupo { $group }, que decide en { $time }
holder-contract = el contrato { $contract }
new-seat = { $name }, { $who }
new-seat-without-vote = { $name }, { $who }, sin voto
weighing = , con { $weight ->
        [one] 1 voto
       *[other] { $weight } votos
    }
choice-yes = sí
choice-no = no
choice-abstain = abstención
choice-stand_aside = me aparto
choice-block = bloqueo
choice-consent = consentimiento
choice-object = objeción
choice-not_cast = no emitido
cast-upstream = { $ballot }, por su propia decisión n.º { $mirror }
cast-upstream-signed = { $ballot }, por su propia decisión n.º { $mirror }, con la firma de la cuenta del grupo
cast-absent = no emitido: dejó el grupo
cast-carried = { $choice }, por delegación en el miembro { $seat }
# Each sentence has its own "al miembro" or "del miembro", because the article contracts.
member-by-number = { $seat }
split = repartido: sí { $yes }, no { $no }, abstención { $abstain }, no emitido { $silent }
split-as = { $split }; el grupo decidió: { $word }

## Actions

from-pool = { $coins } de la ronda de financiación { $cycle }
do-spend = pagar { $coins } a { $to }
do-contribute = donar { $coins } al grupo { $group }
do-fund-new = dar al nuevo grupo { $coins }
do-stake = hacer una aportación de { $coins } al grupo { $group }
do-pledge = comprometer { $coins } de la aportación al grupo { $group } para su próxima ronda de financiación
do-take-stake = retirar { $coins } de la aportación al grupo { $group }
do-accept-stake = aceptar que { $seat } ha aportado { $coins }, que siguen siendo suyos
do-accept-pledged-stake = aceptar que { $seat } ha aportado { $coins } y compromete { $pledge } para la próxima ronda de financiación
do-cancel-payment = anular un pago aprobado de { $coins } que no se ha transferido
do-open-cycle = iniciar una ronda de financiación con todo lo comprometido en { $denom }, hasta el { $until }
do-admit-core = añadir a { $name }, { $who } como miembro con voto
do-admit-contributor = añadir a { $name }, { $who } como colaborador, sin voto
do-admit-observer = añadir a { $name }, { $who } como observador, sin voto
admit-group = el grupo { $group }, cuando se haya unido y haya aceptado decidir en { $time },
do-remove = dar de baja al miembro { $seat }
do-change = cambiar los datos del miembro { $seat }: { $changes }
change-name = cambiar el nombre a { $name }
change-standing = cambiar el tipo de miembro a { $standing }
change-to-voter = darle derecho a voto
change-holder = transferir la condición de miembro a { $holder }
do-recover = restablecer el acceso del miembro { $seat } con la nueva llave de acceso o cartera { $wallet }; conserva su aportación, sus votos y sus cargos, y puede impugnarlo durante un plazo de espera antes de que se aplique
do-uphold-recovery = resolver la recuperación impugnada del miembro { $seat }: la llave de acceso o cartera { $wallet } recibe la cuenta y todo su dinero
do-end-recovery = cancelar la recuperación del miembro { $seat }: sus formas de acceso actuales conservan la cuenta y todo su dinero
stake-leaves = El miembro { $seat } tiene { $coins }, que se pagarán a { $to }. Esa dirección es del miembro que se va, no de quien lo sustituya. Si solo ha perdido una forma de acceso, es mejor recuperar su cuenta.
stake-repaid = El miembro { $seat } tiene { $coins } en las cuentas. La tesorería se lo devuelve, y la parte que esté en una ronda de financiación cuando esta termine.
stake-locked = El miembro { $seat } tiene { $coins } y no tiene datos de cobro, así que ese dinero quedará bloqueado. Si solo ha perdido una forma de acceso, es mejor recuperar su cuenta.
pending-offer = La llave de acceso o cartera { $wallet } puede añadirse a esta cuenta hasta el { $at }.
pending-pay-out = A partir del { $at }, este miembro cobra en { $to }.
pending-plan = A partir del { $at }, esta cuenta tiene un nuevo plan de recuperación. { $plan }
recovery-suspended-code = El código de recuperación ya no puede iniciar una recuperación, porque se canceló una que inició. Su titular debería crear un código nuevo.
recovery-suspended-own_guardians = Las personas de confianza ya no pueden iniciar una recuperación, porque se canceló una que iniciaron. Su titular debería elegirlas de nuevo.
plan-is = Personas de confianza: { $guardians }. Código de recuperación: { $code }.
plan-none = no hay
recovery-by-decision = una decisión del grupo
recovery-by-charter_guardians = las personas de confianza del grupo
recovery-by-own_guardians = las personas de confianza de su titular
recovery-by-code = el código de recuperación
recovery-by-all_others = todos los demás miembros
recovery-by-officers = dos cargos, para una nueva persona delegada
recovery-approved = El miembro { $seat } ha aprobado la llave de acceso o cartera { $wallet } para esta cuenta. La recuperación empieza cuando hay suficientes aprobaciones.
recovery-announced = Se ha iniciado una recuperación mediante { $by }. A partir del { $at }, la llave de acceso o cartera { $wallet } puede sustituir a todas las de esta cuenta, salvo que el miembro lo impugne.
recovery-contested = La recuperación hacia la llave de acceso o cartera { $wallet }, iniciada mediante { $by }, está impugnada.
recovery-upheld = El grupo ha resuelto la recuperación. A partir del { $at }, la llave de acceso o cartera { $wallet } puede sustituir a todas las de esta cuenta.
change-weight = fijar el número de votos en { $weight }
do-pay-share = poner { $coins } en { $group }, como participación de este grupo
do-start-books = llevar libros conjuntos en { $currency }, con el dinero en la cuenta bancaria de { $group }
do-start-books-with-shares = llevar libros conjuntos en { $currency }, con el dinero en la cuenta bancaria de { $group }, y pedir { $shares }
do-request-shares = pedir a los socios que pongan más dinero: { $shares }
do-withdraw-requests = dejar de pedir a los socios que pongan más dinero
share-from = { $coins } a { $group }
do-confirm-entry = confirmar un ingreso de { $coins }
do-confirm-reversal = confirmar que se anula un ingreso de { $coins }
do-close-venture = cerrar el proyecto conjunto y repartir el dinero sin gastar
do-join = unirse al grupo { $group }, que debe dar al menos { $time } para cada votación
do-leave = salir del grupo { $group }
do-amend-charter = sustituir la versión { $version } de las reglas por:
do-change-rules = cambiar estas reglas: { $changes }
do-change-bylaws = cambiar estos puntos de las reglas electorales: { $changes }
do-appoint-representative = nombrar representante al miembro { $seat }, que podrá hacer propuestas en los grupos conjuntos
do-apprentice = nombrar al miembro { $seat } aprendiz del cargo { $role }
do-appoint = nombrar al miembro { $seat } para el cargo { $role }
do-appoint-invited = nombrar a la persona con la invitación { $number } para el cargo { $role }, cuando los miembros confirmen quién se ha unido
do-appoint-invitee = nombrar a { $name } para el cargo { $role }, cuando los miembros confirmen quién se ha unido
do-release-representative = cesar al miembro { $seat } como representante
do-release = cesar al miembro { $seat } en el cargo { $role }
do-propose-upstream = proponer «{ $title }» en el grupo { $group }:
do-withdraw-objection = retirar el bloqueo que el grupo emitió en su votación { $proposal }, y abstenerse
do-withdraw-upstream = retirar la propuesta { $proposal } presentada en el grupo { $group }
do-amend-motion = dar a la moción { $proposal } una nueva redacción, con el título «{ $title }»
do-set-meeting-rules = permitir que la votación de una moción se cierre con su reunión, si hay { $notice } de aviso y { $voting } para votar. Los cuórums y las mayorías no cambian
do-end-meeting-rules = mantener abierta la votación de cada moción durante el plazo habitual después de su reunión
do-rescind = cancelar la propuesta { $proposal }
do-upgrade = actualizar el grupo al código { $code }
do-call = llamar al contrato { $contract }: { $message }
do-call-with = llamar al contrato { $contract } con { $coins }: { $message }
do-appoint-house = pedir al grupo { $group } que sea el grupo supervisor, con { $time } para revisar cada decisión
do-dismiss-house = quitar al grupo { $group } como grupo supervisor, si ya no le quedan miembros con voto
do-become-house = supervisar al grupo { $group } y revisar sus decisiones en { $time }
do-end-review = dejar de supervisar al grupo { $group }
do-answer = responder a la inquietud del miembro { $seat } del grupo supervisor { $house } sobre la propuesta { $proposal }: { $text }
do-veto = vetar la propuesta { $proposal } del grupo { $group }: { $ground }
do-adopt = adoptar «{ $title }» como { $kind }: { $uri }, sha-256 { $hash }
do-found = crear el grupo «{ $name }», que solo el propio grupo podrá cambiar, con estos miembros
do-found-with = crear el grupo «{ $name }», que solo el propio grupo podrá cambiar, y donarle { $coins }, con estos miembros
ground-misaligned_with_purpose = no responde al propósito
ground-breach_of_agreement = incumple un acuerdo
ground-capture_or_malice = alguien se ha apoderado del grupo o este actúa de mala fe
document-purpose = el propósito
document-requirements = los requisitos
document-cell_state = los acuerdos de trabajo
document-other = el documento «{ $name }»
answered-by = el requisito { $requirement } se cumple con { $agreement }

## Inbox: proposals about a seat

need-seat-change = Hay una propuesta para cambiar tus datos de miembro
need-seat-change-passed = Se ha aprobado una propuesta para cambiar tus datos de miembro
need-seat-recovery = Hay una propuesta para dar una nueva forma de acceso a tu cuenta
need-seat-recovery-passed = Se ha aprobado una propuesta para dar una nueva forma de acceso a tu cuenta
need-seat-handover = Hay una propuesta para transferir tu condición de miembro a otra persona
need-seat-handover-passed = Se ha aprobado una propuesta para transferir tu condición de miembro a otra persona
need-seat-removal = Hay una propuesta para sacarte del grupo
need-seat-removal-passed = Se ha aprobado una propuesta para sacarte del grupo

## relayer/app/words/src/reason.rs

why-bank-funds-short = no hay fondos suficientes para este pago
