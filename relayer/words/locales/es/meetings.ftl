## The contract's refusals of motions and amendments

why-motion-kind = un veto, una anulación o una votación entre grupos miembros no puede esperar a una reunión
why-motion-not-waiting = la propuesta { $proposal } no es una moción a la espera de su votación
why-motion-not-organiser = solo quien organiza la reunión puede aplazar o cancelar sus mociones
why-motion-not-later = la votación de una moción solo puede pasar a un momento posterior
why-motion-amendment-alone = una enmienda a una moción debe ser la única acción de una propuesta nueva
why-motion-beyond = una enmienda no puede añadir acciones ni destinatarios, ni aumentar un importe
why-motion-second-amendment = cada miembro puede presentar una sola enmienda a una moción
why-motion-unamendable = no se puede enmendar una elección, ni una moción en la que un miembro no vota por estar afectado
why-motion-unrescindable = una destitución o una elección no se puede anular antes de su votación
why-motion-too-many-proxies = la votación no puede pasar a ser secreta, porque demasiadas personas han delegado su voto
why-motion-voting-seconds = la votación en segundos
why-motion-count = el número de mociones
why-motion-amendments = el número de enmiendas

## Calling and changing a meeting

field-meeting-place = Lugar
field-meeting-minutes = Duración en minutos
field-voting-after = Minutos hasta que se abre la votación
hint-voting-after = Se cuentan desde el inicio. Hasta entonces se pueden presentar enmiendas.
field-agenda-topics = Orden del día
hint-agenda-topics = Un punto en cada línea. Añade las mociones después.
field-already-held = Reunión pasada
hint-already-held = Tendrá acta, pero no convocatoria ni votaciones.
meeting-already-held = Esta reunión ya se celebró
meeting-entered-afterwards = Esta reunión se registró después de celebrarse, así que no se votó nada a través de ella.
meeting-in-progress = En curso
meeting-is-cancelled = Cancelada
meeting-moved-from = La fecha anterior era { $at }.
meeting-where = Lugar: { $place }
meeting-online = En línea: { $place }
meeting-change = Cambiar la fecha o el lugar
meeting-cancel = Cancelar la reunión
field-when-with-motions = Cuándo
hint-when-with-motions = Las votaciones se trasladan con la reunión, así que solo puede aplazarse.
field-cancellation-reason = Motivo
hint-cancellation-reason = Se avisará a los miembros y se retirarán las mociones.
submit-change-meeting = Guardar y avisar a los miembros
submit-cancel-meeting = Cancelar y avisar a los miembros
act-move-meeting = Aplazar la reunión y sus votaciones
act-cancel-meeting = Cancelar la reunión y retirar sus mociones
to-the-meeting = Volver a la reunión
problem-meeting-is-cancelled = Esta reunión se canceló. Programa otra.
problem-meeting-has-begun = La reunión ya ha empezado.
problem-meeting-has-minutes = Esta reunión tiene acta, así que no se puede cancelar.
problem-meeting-has-motions = Esta reunión tiene mociones, así que no se puede eliminar. Puedes cancelarla en su página hasta que se abra la votación.
problem-meeting-length-fixed = Esta reunión tiene mociones, así que no pueden cambiar su duración ni el inicio de la votación.
problem-meeting-only-later = Esta reunión tiene mociones, así que solo puede aplazarse.
problem-meeting-move-too-soon = Esta reunión tiene mociones, así que deben faltar al menos 3 días para la nueva fecha.
problem-meeting-move-too-far = La reunión debe celebrarse en los 120 días siguientes a su primera moción. Cancélala y programa otra.
problem-meeting-organiser-only = Esta reunión tiene mociones, así que solo quien la programó puede aplazarla o cancelarla.
why-meeting-held-start = una reunión ya celebrada debe haber empezado en los últimos 366 días, pero esta empieza el { $start }
why-meeting-length = esta reunión debe durar entre { $least } y { $most } minutos, pero dura { $minutes }
why-meeting-agenda-size = un orden del día puede tener { $limit } puntos, y este tiene { $count }

## The notice

meeting-notice = Convocatoria
notice-open = Leer o imprimir la convocatoria
notice-heading = Convocatoria: { $title }, { $at }
notice-heading-moved = Cambio de fecha: { $title }, ahora el { $at }
notice-heading-cancelled = Reunión cancelada: { $title }, { $at }
notice-cancelled = La reunión de { $group } del { $at } no se celebrará.
notice-called-by = { $name } ha convocado una reunión de { $group }.
notice-when = Cuándo: { $at }, hasta { $until }
notice-amendments = Puedes presentar una enmienda a una moción hasta que se abra la votación.
notice-on-paper = Miembros que no reciben correo y necesitan una copia impresa ({ $count }):
notice-waiting = Miembros cuyo correo aún no se ha enviado ({ $count }):
notice-waiting-advice = El envío suele tardar unos minutos. Si siguen en esta lista, dales una copia impresa y avisa a quien aloja el sitio.
notice-sent-again = La convocatoria se enviará de nuevo por correo en unos minutos.
submit-send-notice = Enviar de nuevo la convocatoria

## The agenda and attendance

agenda-no-vote = Sin votación
agenda-notes = Notas sobre cada punto
field-agenda-item = Nuevo punto sin votación
field-item-notes = Notas
submit-add-item = Añadir punto
submit-move-up = Subir
submit-move-down = Bajar
submit-remove-item = Quitar
submit-item-notes = Guardar notas
meeting-attendance = Asistencia
attendance-here = { $count } de { $all } presentes
attendance-count = Presentes: { $count }
attendance-quorum-met = Hay cuórum
attendance-quorum-missed = Aún no hay cuórum
attendance-take = Pasar lista
field-present = Presentes
hint-present = Marca a quienes hayan llegado.
field-absent = No están presentes
hint-absent = Marca a quien se haya anotado por error.
submit-attendance = Guardar asistencia
submit-check-in = Estoy aquí
problem-attendance-too-early = Se puede pasar lista desde una hora antes de la reunión.
problem-attendance-closed = La reunión ha terminado. Pide a su secretaría que te añada.

## Motions and amendments

field-meeting = Votar en una reunión
hint-meeting = Elige una reunión para incluirlo en su orden del día y votarlo allí.
motion-propose = Proponer una moción
motion-for = Moción para «{ $title }»
motion-voting-opens = La votación se abre en la reunión
motion-closes-with-meeting = La votación se abre el { $from } y se cierra con la reunión, el { $until }.
motion-stays-open = La votación se abre en la reunión, el { $from }, y sigue abierta hasta el { $until }.
motion-voters = Solo pueden votar quienes eran miembros cuando se propuso.
motion-cancelled = La reunión se canceló.
motion-amendments = Enmiendas
motion-amended-by = Enmendada a propuesta de { $name }
motions-close-with-meeting = La votación de una moción se abre en la reunión y, si exige cuórum, se cierra con ella.
motions-miss-rules = La votación de una moción nueva seguiría abierta después de la reunión. Para cerrarse con ella hacen falta { $notice } de aviso y { $voting } para votar.
motions-stay-open = La votación de una moción se abre en la reunión y sigue abierta después durante el plazo habitual. Para tener los resultados en la reunión, aprobad antes esta regla:
propose-meeting-rules = Cerrar las votaciones con la reunión
about-meeting-rules = Las mociones quedarán decididas al terminar su reunión, con el mismo cuórum y la misma mayoría. Durante la reunión se puede votar desde cualquier lugar. Se aplica a las mociones que se propongan después de aprobarse.
field-meeting-notice = Aviso mínimo de una moción, en días
field-meeting-voting = Tiempo mínimo para votar, en minutos
field-meeting-rules = Suprimir esta regla
hint-meeting-rules = Los números anteriores dejan de aplicarse.
meeting-rules-off = Mantener siempre la votación abierta durante el plazo habitual
suggest-amendment = Presentar una enmienda
amendment-about = Escribe la moción como debería quedar. La reunión vota primero tu redacción y después la moción. Puedes reducir un importe o quitar algo, pero no añadir un pago ni otro cambio.
amendment-title = Enmienda: { $title }
amendment-of = Enmienda a «{ $title }»
amendment-voting = La reunión la vota desde el { $from } hasta el { $until }, antes que la propia moción.
amendment-requirements = Necesita el mismo cuórum y la misma mayoría que su moción. Si se aprueban varias enmiendas, se aplica la más votada.
amendment-instead-of = en lugar de { $amount }
amendment-adopted = La moción adoptó esta redacción.
amendment-outvoted = Prevaleció otra enmienda, así que la moción no adoptó esta redacción.
amendment-not-applied = La moción no ha adoptado esta redacción.
field-lower-amount = Importe menor
field-leave-out = Quitar
hint-leave-out = Marca las partes que la moción ya no debería tener.
field-amendment-reason = ¿Por qué lo propones?
hint-amendment-reason = Será la descripción de tu enmienda, y podrá leerla quien pueda leer la moción.
problem-motion-voting-open = La votación de esta reunión ya se ha abierto, o la reunión ya no está prevista.
problem-motion-not-possible = Esta reunión no admite mociones. Todos sus votantes deben ser personas, y quien la programó debe pertenecer al grupo.
problem-motion-too-early = Una moción puede proponerse como mucho 120 días antes de su reunión.
problem-motion-too-late = Falta muy poco para la reunión: el reglamento del grupo exige más preaviso para este tipo de propuesta.
problem-motion-agenda-full = Esta reunión ya tiene 30 mociones.
problem-motion-needs-vote = Esto no necesita votación, así que no puede esperar a una reunión.
problem-motion-unamendable = Esta moción no se puede enmendar, porque es una elección, afecta a un solo miembro o adopta su propio texto como documento.
problem-amendment-too-late = Solo se puede enmendar una moción, y solo hasta que se abra la votación.
problem-amendment-unchanged = Esta es la redacción actual de la moción. Cambia algo primero.
problem-amendment-needs-text = Este sitio no tiene la descripción de la moción. Pide una copia a quien la propuso y escribe la descripción completa tal como debe quedar.
problem-amendment-raises = Una enmienda solo puede reducir el importe, y debe ser mayor que cero.

## Minutes

minutes-present = Asistentes ({ $count }): { $names }
minutes-no-attendance = No se registró la asistencia.
minutes-proposer = Propuesta de { $name }.
minutes-as-amended = Se votó con la enmienda aprobada. Su título en la convocatoria era { $title }.
minutes-amendment = Enmienda presentada por { $name } (#{ $proposal })
minutes-wording = Texto: { $text }
minutes-item-notes = Notas: { $text }
minutes-votes-open = Algunas votaciones del orden del día aún no tienen resultado. Prepara el acta cuando lo tengan, o actualízala antes de firmar.
candidate-has-left = Ha dejado el grupo y no puede ocupar el cargo.
winner-has-left = Por haber dejado el grupo, no ocupa el cargo: { $names }.
